import type { MovedKeys } from './keyPlacement.ts'
import { MovedKeysBar } from './MovedKeysBar.tsx'
import styles from './MovedKeysCount.module.css'

/** Shows how many keys a hashing scheme moved at a join or leave, and the expected fraction, as text and as a bar. */
export function MovedKeysCount({ moves, keys, rule }: { moves: MovedKeys | undefined; keys: number; rule: string }) {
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
