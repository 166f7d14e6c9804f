import type { MovedKeys } from '../../../../../page-models/chord/directory/keyPlacement.ts'
import styles from './MovedKeyCountMeter.module.css'

const WIDTH = 120
const HEIGHT = 10

/** Draws a fraction as a bar, with a tick at the expected value. The text beside the bar gives the same numbers. */
function MovedKeysBar({ share, expected }: { share: number; expected: number }) {
  return (
    <svg width={WIDTH} height={HEIGHT + 8} aria-hidden="true">
      <rect y={4} width={WIDTH} height={HEIGHT} fill="var(--sunken)" />
      <rect y={4} width={WIDTH * share} height={HEIGHT} fill="var(--chg)" />
      <rect x={WIDTH * expected - 1} width={2} height={HEIGHT + 8} fill="var(--ink)" />
    </svg>
  )
}

/** Shows how many keys a hashing scheme moved at a join or leave, and the expected fraction, as text and as a bar. */
export function MovedKeyCountMeter({
  moves,
  keys,
  rule,
}: {
  moves: MovedKeys | undefined
  keys: number
  rule: string
}) {
  if (moves === undefined) return <p className={styles.count}>No node has joined or left yet.</p>
  const [numerator, denominator] = moves.expected
  const moved = moves.moved.size
  return (
    <p className={styles.count} data-moved-by={rule}>
      <MovedKeysBar share={moved / keys} expected={numerator / denominator} />
      <span>
        <mark>{moved}</mark> of {keys} keys moved ({percent(moved / keys)})
      </span>
      <span data-aside>
        expected {numerator}/{denominator} ({percent(numerator / denominator)})
      </span>
    </p>
  )
}

const percent = (share: number) => `${Math.round(share * 100)}%`
