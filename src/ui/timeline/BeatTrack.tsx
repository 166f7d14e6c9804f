import { plainClaim } from '../../scene/beats.ts'
import styles from './BeatTrack.module.css'

/** Shows the key steps as evenly spaced dots, with a counter such as "3 of 8". */
export function BeatTrack({ claims, now, onGo }: { claims: readonly string[]; now: number; onGo(beat: number): void }) {
  return (
    <div className={styles.track}>
      <ol>
        {claims.map((claim, i) => (
          <li key={i} data-tense={i < now ? 'past' : i === now ? 'now' : 'future'}>
            <button
              type="button"
              aria-label={`Go to key step ${i + 1}${i <= now ? `: ${plainClaim(claim)}` : ''}`}
              aria-current={i === now ? 'step' : undefined}
              onClick={() => onGo(i)}
            />
          </li>
        ))}
      </ol>
      <span>
        {now + 1} of {claims.length}
      </span>
    </div>
  )
}
