import pictures from 'virtual:lecture-pictures'
import { Play, Search } from 'lucide-react'
import { formatCount } from '../../engine/explore/answer.ts'
import { useLecture } from '../../store/lecture.ts'
import { SharedSvgDefs } from '../../ui/FigureDefs.tsx'
import { useStepKeys } from '../../ui/useStepKeys.ts'
import { useDialogs } from '../dialogs.ts'
import { STOP_PICTURE } from '../home/pictures.ts'
import { giveFrom } from './giveFrom.ts'
import styles from './LecturePage.module.css'
import { lectures, pathOf, type Stop } from './lectures.ts'

/** The overview of a lecture: its stops in slide order, with the current stop highlighted. */
export function LecturePage({ id }: { id: string }) {
  const lecture = lectures.find((one) => one.id === id) ?? lectures[0]
  const stops = lecture?.stops ?? []
  const followed = useLecture()
  const reached = followed.lecture === id ? (stops[followed.at] ?? stops[0]) : stops[0]
  const go = (stop: Stop | undefined) => void (lecture && stop && giveFrom(lecture, stop))
  useStepKeys({ forward: () => go(reached) })
  if (lecture === undefined) return null
  const now = stops.indexOf(reached as Stop)
  return (
    <main className={styles.page} tabIndex={-1} data-ready="true" data-lecture={id}>
      <SharedSvgDefs />
      <section className={styles.opening}>
        <p>
          {lecture.title}: {lecture.about}
        </p>
        <h1>{reached?.question}</h1>
        <p>
          <button type="button" className={styles.start} onClick={() => go(reached)}>
            <Play size={16} fill="currentColor" aria-hidden="true" />
            {now === 0 ? 'Start' : 'Continue'}
          </button>
          {reached !== stops[0] && (
            <button type="button" className={styles.again} onClick={() => go(stops[0])}>
              Start from the beginning
            </button>
          )}
          {reached?.slides && <span className={styles.slides}>{reached.slides}</span>}
        </p>
        <button type="button" className={styles.find} onClick={() => useDialogs.getState().show('palette')}>
          <Search size={16} aria-hidden="true" />
          Search topics or slides
          <kbd>/</kbd>
        </button>
        <button type="button" className={styles.again} onClick={() => useDialogs.getState().show(`slides:${id}`)}>
          Export as PowerPoint…
        </button>
      </section>
      <ol className={styles.road} aria-label={`Contents of ${lecture.title}`}>
        {stops.map((stop, i) => (
          <li key={`${stop.rows.join()} ${stop.question}`} data-tense={i < now ? 'past' : i === now ? 'now' : 'future'}>
            <StopCard stop={stop} isNow={i === now} onOpen={() => go(stop)} />
          </li>
        ))}
      </ol>
    </main>
  )
}

function StopCard({ stop, isNow, onOpen }: { stop: Stop; isNow: boolean; onOpen: () => void }) {
  const { chapter, slides, question } = stop
  const picture = pictures[pathOf(stop)]
  const { width, height } = STOP_PICTURE
  const card = (
    <>
      <span className={styles.head}>
        {chapter && <b>{chapter}</b>} {slides}
      </span>
      <span className={styles.frame}>
        {picture ? (
          <svg
            viewBox={`0 0 ${width} ${height}`}
            aria-hidden="true"
            // biome-ignore lint/security/noDangerouslySetInnerHtml: the build drew it; no text of a user's is in it
            dangerouslySetInnerHTML={{ __html: picture.svg }}
          />
        ) : (
          <span>Interactive page</span>
        )}
      </span>
      <span className={styles.dots} aria-hidden="true">
        {Array.from({ length: picture?.beats || 1 }, (_, i) => (
          <i key={i} />
        ))}
      </span>
      <span className={styles.question}>
        {question} {picture && <small>{formatCount(picture.beats, 'key step')}</small>}
      </span>
    </>
  )
  return (
    <button type="button" className={styles.stop} aria-current={isNow ? 'step' : undefined} onClick={onOpen}>
      {card}
    </button>
  )
}
