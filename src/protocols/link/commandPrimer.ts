/**
 * What the model of payload format 2 reads before a link's own commands, the most usual last.
 * Changing one character breaks every such link; a better text needs a new format.
 */
export const COMMAND_PRIMER = `{"b":[["B","A",0,"",[[0,"crash",{"target":"node-a"}],[0,"restart",{"target":"e1"}],[0,"cut",{"from":"cp-2","to":"cp-3"}],[0,"heal",{}],
etcdctl endpoint status --cluster -w table
etcdctl member list
etcdctl endpoint health
etcdctl get /registry/pods/default --prefix --keys-only
etcdctl put key value
ssh cp-1
sudo -i
etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /tmp/backup.db
etcdutl snapshot restore /tmp/backup.db --data-dir /var/lib/etcd
ls /etc/kubernetes/manifests
cat /etc/kubernetes/manifests/kube-apiserver.yaml
mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp/
crictl ps -a
crictl logs
kubeadm certs check-expiration
kubeadm upgrade plan
exit
ssh node-b
systemctl status kubelet
systemctl stop kubelet
journalctl -u kubelet | tail
systemctl restart kubelet
exit
kubectl logs -n kube-system kube-controller-manager-cp-1
kubectl get leases -n kube-system\r]\0[
kubectl version\t10000000
kubectl cluster-info
kubectl api-resources
kubectl config get-contexts
kubectl config view
kubectl explain pod.spec.containers
kubectl get --raw /readyz?verbose
kubectl apply -f - <<EOF\\napiVersion: apps/v1\\nkind: Deployment\\nmetadata:\\n  name: demo\\nspec:\\n  replicas: 2\\n  selector:\\n    matchLabels:\\n      app: demo\\n  template:\\n    metadata:\\n      labels:\\n        app: demo\\n    spec:\\n      containers:\\n      - name: demo\\n        image: nginx\\nEOF
kubectl patch deployment demo --type=merge -p '{\\"spec\\":{\\"template\\":{\\"spec\\":{\\"nodeSelector\\":{\\"disk\\":\\"ssd\\"}}}}}'\t2596853
kubectl get pod demo -o jsonpath='{.status.phase}'
kubectl get pods -o jsonpath='{.items[*].metadata.name}'
kubectl get pods -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName
kubectl get pods --field-selector status.phase=Running --no-headers
kubectl create namespace dev
kubectl get namespaces
kubectl config set-context --current --namespace=dev
kubectl create serviceaccount robot -n dev
kubectl create role pod-reader --verb=get,list,watch --resource=pods -n dev
kubectl create rolebinding read-pods --role=pod-reader --serviceaccount=dev:robot -n dev
kubectl create clusterrolebinding viewer --clusterrole=view --user=admin
kubectl auth can-i list pods --as=system:serviceaccount:dev:robot -n dev
kubectl auth can-i create deployments
kubectl create quota small --hard=pods=4,cpu=2 -n dev
kubectl describe resourcequota -n dev
kubectl delete namespace dev
kubectl create ns staging\t2267459
kubectl get ns
kubectl create configmap app-config --from-literal=mode=production
kubectl get configmap app-config -o yaml
kubectl create secret generic db-secret --from-literal=password=test
kubectl get secret db-secret -o json
kubectl get secrets
kubectl get cm
kubectl create job hello --image=busybox:1.36 -- echo hello
kubectl wait --for=condition=complete job/hello
kubectl get jobs
kubectl logs job/hello
kubectl create cronjob backup --image=busybox --schedule='*/1 * * * *' -- date
kubectl get cronjobs
kubectl delete job hello
kubectl get pv,pvc\t2519501
kubectl get storageclass
kubectl get statefulsets
kubectl get daemonsets --all-namespaces
kubectl create priorityclass high --value=1000
kubectl create deploy backend --image=httpd:2.4 --dry-run=client -o yaml > backend.yaml
kubectl apply -f backend.yaml\t3980740
kubectl edit deploy backend\t8368886
kubectl scale deploy/backend --replicas 4
kubectl get deploy,rs,pods\t2098418
kubectl create pdb backend --selector=app=backend --min-available=2
kubectl create ingress backend --rule=example.com/=backend:8080
kubectl delete -f backend.yaml
k get po\t2118897
k get no
kubectl run cache --image=redis:7 --labels=tier=frontend
kubectl wait --for=condition=Ready pod/cache --timeout=60s\t3815156
kubectl get pod cache -o yaml
kubectl describe pod cache
kubectl label pod cache env=prod --overwrite
kubectl annotate pod cache owner=team
kubectl logs cache --previous
kubectl exec cache -- env
kubectl exec -it cache -- sh -c hostname
kubectl delete pod cache --force --grace-period=0
kubectl run client --image=busybox --restart=Never -- sleep 3600\t14788937
kubectl exec client -- nslookup kubernetes\t2729633
kubectl run tmp --rm -it --image=busybox --restart=Never -- wget -qO- http://api
kubectl get pods -n kube-system\t3117071
kubectl get pods -A
kubectl get nodes -o wide
kubectl top nodes
kubectl top pods
kubectl label node node-c disktype=ssd
kubectl get nodes --show-labels
kubectl taint nodes node-c dedicated=gpu:NoSchedule
kubectl taint node node-b key=value:NoExecute-
kubectl describe node node-c | grep Taints
kubectl create deployment api --image=nginx:1.26 --replicas=2
kubectl get deployments\t5837993
kubectl get replicasets
kubectl expose deployment api --port=80 --target-port=8080 --type=NodePort
kubectl get services
kubectl describe service api
kubectl get endpoints api
kubectl set resources deployment api --requests=cpu=500m,memory=128Mi --limits=memory=1Gi
kubectl set env deployment/api LOG_LEVEL=debug\t3715087
kubectl autoscale deployment api --min=2 --max=10 --cpu-percent=50\t2128303
kubectl get hpa
kubectl rollout pause deployment api
kubectl rollout resume deployment api
kubectl rollout restart deployment api
kubectl rollout status deployment api
kubectl rollout undo deployment api --to-revision=1
kubectl get pods -w\t2026681
kubectl logs deployment/api --tail=5
kubectl get events --sort-by=.metadata.creationTimestamp
kubectl delete service api
kubectl delete deployment api\t11083394
kubectl create deployment nginx --image=nginx\t2984769
kubectl get pods --show-labels\t4879321
kubectl scale deployment nginx --replicas=6
kubectl expose deployment nginx --port=80 --type=LoadBalancer\t2442621
kubectl get svc nginx
kubectl set image deployment nginx nginx=nginx:alpine
kubectl get deployment nginx -o wide\t2487223
kubectl get events --sort-by=.lastTimestamp
kubectl delete pods -l app=nginx
kubectl get all\t5719368\r]\0[
kubectl get nodes\t10000000
kubectl create deployment web --image=nginx:1.27 --replicas=3
kubectl get pods\t5939151
kubectl describe deployment web
kubectl get rs
kubectl expose deployment web --port=80
kubectl get svc
kubectl get endpointslices
kubectl scale deployment web --replicas=5
kubectl get pods -o wide\t4318861
kubectl delete pod web-7c9d58b6f4-x2kqz
kubectl get pods -l app=web\t2362493
kubectl set image deployment/web nginx=nginx:1.28
kubectl rollout status deployment/web\t2709727
kubectl rollout history deployment/web
kubectl rollout undo deployment/web
kubectl describe pod web-65fd4b8c97-mtw5h\t2797911
kubectl cordon node-a
kubectl drain node-a --ignore-daemonsets --delete-emptydir-data
kubectl get pods -o wide\t5994002
kubectl uncordon node-a
kubectl get nodes
kubectl get events
kubectl delete deployment web
kubectl get pods\t5886050\r]\0`;
