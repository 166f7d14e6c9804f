import { Check, X } from 'lucide-react'
import type { LectureScreen } from '../../../engine/lecture/lecture.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { PlainHeadline } from '../../../ui/formula/PlainHeadline.tsx'
import { TextWithFormulas } from '../../../ui/formula/TextWithFormulas.tsx'
import page from '../LecturePage.module.css'
import styles from './MistakeReview.module.css'
import type { StudiedAnswer } from './studyStops.ts'

interface MistakeReviewProps {
  mistakes: readonly StudiedAnswer[]
  onOpen: (screen: LectureScreen) => void
}

/** Repeats each question that the student first answered incorrectly, with the correct choice and its reason. */
export function MistakeReview({ mistakes, onOpen }: MistakeReviewProps) {
  return (
    <section className={page.section} aria-label="Questions that you missed">
      <div>
        <h2>Questions that you missed</h2>
        <p>{formatCount(mistakes.length, 'question')} to review</p>
      </div>
      <ol className={styles.mistakes}>
        {mistakes.map(({ stopNumber, screen, title, claim, choices, chosen }) => (
          <li key={`${stopNumber} ${claim}`}>
            <button type="button" onClick={() => onOpen(screen)}>
              Step {stopNumber}
              {title && `: ${title}`}
            </button>
            <h3>
              <PlainHeadline claim={claim} />
            </h3>
            <div className={styles.wrong}>
              <X size={16} role="img" aria-label="Your answer" />
              <TextWithFormulas text={chosen.text} />
            </div>
            {choices
              .filter(({ correct }) => correct)
              .map(({ text, explanation }) => (
                <div key={text}>
                  <Check size={16} role="img" aria-label="Correct answer" />
                  <b>
                    <TextWithFormulas text={text} />
                  </b>
                  <span>
                    <TextWithFormulas text={explanation} />
                  </span>
                </div>
              ))}
          </li>
        ))}
      </ol>
    </section>
  )
}
