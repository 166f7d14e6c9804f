import { Check } from 'lucide-react'
import { useState } from 'react'
import type { LectureSection, LectureStop } from '../../engine/lecture/lecture.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { TextWithFormulas } from '../../ui/formula/TextWithFormulas.tsx'
import styles from './LecturePage.module.css'
import { LectureStopThumbnail } from './StopThumbnail.tsx'

interface LectureSectionOverviewProps {
  readonly section: LectureSection
  readonly number: number
  /** The stops that the student has finished in self-study mode. */
  readonly finished: ReadonlySet<LectureStop>
  /** The index of the stop that was shown last. */
  readonly currentStop: number | undefined
  onOpen(stop: number): void
  onInclude(stop: number, isIncluded: boolean): void
}

/** One section in a lecture's overview: a card for each default stop, and a list of the optional stops. */
export function LectureSectionOverview(props: LectureSectionOverviewProps) {
  const { section, number, finished, currentStop, onOpen, onInclude } = props
  // Ticking an optional stop includes it in the lecture. The stop still stays in the list of optional stops, so that
  // its checkbox keeps the focus and can be cleared again.
  const [wasOptional, setWasOptional] = useState<readonly boolean[]>([])
  const stops = section.stops.map((stop, index) => ({ stop, index }))
  if (stops.some(({ stop, index }) => stop.optional && !wasOptional[index]))
    setWasOptional(stops.map(({ stop, index }) => Boolean(stop.optional || wasOptional[index])))
  const optionalStops = stops.filter(({ stop, index }) => stop.optional || wasOptional[index])
  return (
    <section className={styles.section} aria-label={section.title}>
      <div>
        <h2>
          {number}. {section.title}
        </h2>
        {section.summary && (
          <p>
            <TextWithFormulas text={section.summary} />
          </p>
        )}
        <small>{formatCount(stops.filter(({ stop }) => !stop.optional).length, 'step')}</small>
      </div>
      <div>
        <ol className={styles.stops}>
          {stops
            .filter(({ stop }) => !stop.optional)
            .map(({ stop, index }) => (
              <li key={index}>
                <StopCard
                  stop={stop}
                  isFinished={finished.has(stop)}
                  isCurrent={index === currentStop}
                  onOpen={() => onOpen(index)}
                />
              </li>
            ))}
        </ol>
        {optionalStops.length > 0 && (
          <details className={styles.optional}>
            <summary>{formatCount(optionalStops.length, 'optional step')}</summary>
            <p>Tick a step to include it in this presentation, or click its title to open it.</p>
            <ul>
              {optionalStops.map(({ stop, index }) => (
                <li key={index}>
                  <label>
                    <input
                      type="checkbox"
                      aria-label={`Include “${stop.title}”`}
                      checked={!stop.optional}
                      onChange={({ target }) => onInclude(index, target.checked)}
                    />
                  </label>
                  <button type="button" onClick={() => onOpen(index)}>
                    <b>{stop.title}</b> <TextWithFormulas text={stop.question} />{' '}
                    {stop.slides && <small>{stop.slides}</small>}
                  </button>
                </li>
              ))}
            </ul>
          </details>
        )}
      </div>
    </section>
  )
}

interface StopCardProps {
  readonly stop: LectureStop
  readonly isCurrent: boolean
  readonly isFinished: boolean
  onOpen(): void
}

function StopCard({ stop, isCurrent, isFinished, onOpen }: StopCardProps) {
  return (
    <button type="button" className={styles.stop} aria-current={isCurrent ? 'step' : undefined} onClick={onOpen}>
      <span className={styles.frame}>
        <LectureStopThumbnail stop={stop} />
      </span>
      <b>
        {isFinished && (
          <Check className={styles.finished} size={15} strokeWidth={3} role="img" aria-label="Finished:" />
        )}
        {stop.title}
      </b>
      {stop.question && (
        <span>
          <TextWithFormulas text={stop.question} />
        </span>
      )}
      {stop.slides && <small>{stop.slides}</small>}
    </button>
  )
}
