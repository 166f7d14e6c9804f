import type { Traveller } from '../../engine/explore/futures.ts'
import styles from './Legend.module.css'
import { Mark } from './Mark.tsx'

/** Which mark stands for which messages, and what a hollow one means. */
export function Legend({
  travellers,
  kinds,
  someFindOther,
}: {
  travellers: readonly Traveller[]
  kinds: readonly string[]
  /** Whether any message finds something else in one order than in another. */
  someFindOther: boolean
}) {
  const labelsOf = (kind: string) => [
    ...new Set(travellers.filter((one) => one.kind === kind).map(({ label }) => label)),
  ]
  return (
    <ul className={styles.legend}>
      {kinds.map((kind, i) => (
        <li key={kind}>
          <Sign kind={i} isOther={false} />
          <bdi>{labelsOf(kind).join(', ')}</bdi>
        </li>
      ))}
      {someFindOther && (
        <li>
          <Sign kind={0} isOther />
          <span>Receiver reacts differently</span>
        </li>
      )}
    </ul>
  )
}

function Sign(look: { kind: number; isOther: boolean }) {
  return (
    <svg width="14" height="14" aria-hidden="true">
      <Mark x={7} y={7} {...look} />
    </svg>
  )
}
