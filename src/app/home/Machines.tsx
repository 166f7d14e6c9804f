import styles from './Machines.module.css'
import type { Picture } from './pictures.ts'

/** More do not fit beside each other. */
const MOST = 12

/** The machines of the runs above, as they stand in their pictures: one that is down is crossed out. */
export function Machines({ pictures }: { pictures: readonly Picture[] }) {
  const machines = pictures.flatMap(({ machines }, i) =>
    machines.map((one) => ({ ...one, key: `${i} ${one.name}` })),
  )
  const down = machines.filter(({ up }) => !up).length
  // Those that are down are few, and must be among them.
  const shown = machines.filter(({ up }, i) => !up || i < MOST - down)
  return (
    <div
      className={styles.row}
      role="img"
      aria-label={`${machines.length} machines that run the labs above; ${down} of them crashed`}
    >
      {shown.map(({ key, name, up }) => (
        <svg key={key} viewBox="0 0 32 42" className={up ? styles.up : styles.down} aria-hidden="true">
          <title>{up ? name : `${name} (crashed)`}</title>
          <rect x="1" y="1" width="30" height="40" rx="4" />
          {up ? <path d="M7 10H25M7 17H25" /> : <path d="M10 15L22 27M22 15L10 27" />}
          {up && <circle cx="10" cy="32" r="2.6" />}
        </svg>
      ))}
    </div>
  )
}
