interface DoorProps {
  readonly link: string;
  readonly title: string;
  readonly text: string;
}

/** A card whose whole area is a link. */
export function Door({ link, title, text }: DoorProps) {
  return (
    <div className="door">
      <a href={link}>
        {title} <span aria-hidden="true">→</span>
      </a>
      <p>{text}</p>
    </div>
  );
}
