import { stripHeadlineMarkup } from '../../../narration/story/keyStepClaims.ts'
import { useNotation } from '../../narration/useNotation.ts'
import styles from './KeyStepProgressDots.module.css'

interface KeyStepDotsTrackProps {
  claims: readonly string[]
  currentIndex: number
  onSelect(index: number): void
}

/** Shows the key steps as evenly spaced dots, with a counter such as "3 of 8". */
export function KeyStepProgressDots({ claims, currentIndex, onSelect }: KeyStepDotsTrackProps) {
  const { write } = useNotation()
  return (
    <div className={styles.track}>
      <ol>
        {claims.map((claim, i) => (
          <li key={i} data-tense={i < currentIndex ? 'past' : i === currentIndex ? 'now' : 'future'}>
            <button
              type="button"
              aria-label={`Go to step ${i + 1}${i <= currentIndex ? `: ${write(stripHeadlineMarkup(claim))}` : ''}`}
              aria-current={i === currentIndex ? 'step' : undefined}
              onClick={() => onSelect(i)}
            />
          </li>
        ))}
      </ol>
      <span>
        {currentIndex + 1} of {claims.length}
      </span>
    </div>
  )
}
