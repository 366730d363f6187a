/** The executables of common base images, for `Machine.tools`. */

const split = (names: string): readonly string[] => names.trim().split(/\s+/);

const COMMON = `[ awk base64 basename cat chgrp chmod chown chroot cksum clear cmp comm cp cut date dd
  df diff dirname dmesg du echo egrep env expand expr factor false fgrep find flock fold getopt grep
  groups gunzip gzip head hostid hostname id install kill link ln logger ls md5sum mkdir mkfifo mknod
  mktemp more mount mv nice nl nohup nproc od paste printenv printf pwd readlink realpath rev rm rmdir
  sed seq setsid sh sha1sum sha256sum sha512sum shred shuf sleep sort split stat stty su sum sync tac
  tail tar tee test timeout touch tr true truncate tty umount uname uniq unlink wc which whoami xargs
  yes zcat base32 blkid blockdev fstrim hwclock ionice last logname losetup mountpoint nologin nsenter
  passwd pivot_root renice run-parts setpriv swapoff swapon taskset tsort unshare`;

const APPLETS = `${COMMON} adduser arp arping ash bc busybox bzip2 cal crond crontab dc free fuser hexdump
  ifconfig ip ipcalc killall less lsof nc netstat nslookup pgrep pidof ping ping6 pkill ps pstree route
  strings sysctl time top traceroute tree unzip uptime usleep vi watch wget whois xxd
  addgroup brctl bunzip2 chpasswd dos2unix halt inotifyd iostat lsmod modprobe mpstat ntpd poweroff
  reboot sendmail syslogd unxz uuencode xz`;

/** The `busybox` image. */
export const BUSYBOX_TOOLS = split(`${APPLETS} ftpget httpd telnet tftp`);

/** The `alpine` image, whose BusyBox has no `httpd` or `telnet`. */
export const ALPINE_TOOLS = split(`${APPLETS} apk getent ldd`);

/** The `debian` and `ubuntu` images, which have no `curl`, `wget`, `ps` or network tools. */
export const DEBIAN_TOOLS = split(
  `${COMMON} apt apt-cache apt-get bash dash dpkg getent ldd perl tput useradd
  chpasswd dpkg-query findmnt groupadd ldconfig lsblk lscpu numfmt stdbuf usermod whereis`,
);

/** What a Debian machine has besides the tools of the image. */
export const HOST_TOOLS = split('free hostnamectl ip lsmod modprobe sysctl top uptime');

/** What a node needs to run pods. */
export const NODE_TOOLS = split('ctr iptables runc');
