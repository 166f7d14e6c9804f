import type { LegendEntry } from '../../labs/lab.ts'
import styles from './FigureLegend.module.css'

/** The legend entries for shapes that all labs use. */
const COMMON_ENTRIES: readonly LegendEntry[] = [
  {
    drawing: (
      <>
        <circle cx="16" cy="16" r="10" className={styles.node} />
        <circle cx="48" cy="16" r="9" className={styles.selected} />
        <circle cx="48" cy="16" r="13" className={styles.selected} />
      </>
    ),
    name: 'Circle',
    meaning: 'a node; a double circle marks the selected node',
  },
  {
    drawing: (
      <>
        <circle cx="16" cy="16" r="11" className={styles.joining} />
        <circle cx="48" cy="16" r="11" className={styles.failed} />
        <path d="M43 11 53 21 M53 11 43 21" className={styles.cross} />
      </>
    ),
    name: 'Dashed or crossed circle',
    meaning: 'a node that is joining (dashed) or has crashed (crossed)',
  },
  {
    drawing: (
      <>
        <path d="M2 16H16" className={styles.trail} />
        <path d="M44 16H58" className={styles.ahead} />
        <rect x="12" y="8" width="34" height="16" rx="8" className={styles.message} />
        <path d="M62 16 55 11.5V20.5Z" className={styles.message} />
      </>
    ),
    name: 'Rounded label',
    meaning: 'a message in flight; the dotted line leads to its receiver',
  },
  {
    drawing: (
      <>
        <rect x="4" y="6" width="56" height="20" rx="2" className={styles.highlight} />
        <path d="M4 26H60" className={styles.underline} />
        <text x="32" y="21" textAnchor="middle" className={styles.value}>
          4 → 5
        </text>
      </>
    ),
    name: 'Yellow highlight',
    meaning: 'a value that changes in this step (old → new)',
  },
  {
    drawing: (
      <>
        <path d="M16 7 25 16 16 25 7 16Z" className={styles.key} />
        <path d="M39 5H51L57 11V27H39Z" className={styles.block} />
      </>
    ),
    name: 'Diamond or page icon',
    meaning: 'a key or value (diamond), or a block of data (page)',
  },
]

/** Explains the shapes in the figure: first the common shapes, then the shapes of the current lab. */
export function FigureLegend({ own }: { own: readonly LegendEntry[] }) {
  return (
    <ul className={styles.legend}>
      {[...COMMON_ENTRIES, ...own].map(({ drawing, name, meaning }) => (
        <li key={name}>
          <svg width="64" height="32" viewBox="0 0 64 32" aria-hidden="true">
            {drawing}
          </svg>
          <span>
            <b>{name}</b>: {meaning}
          </span>
        </li>
      ))}
    </ul>
  )
}
