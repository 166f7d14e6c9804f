import { PageNarration } from '../../../ui/Narration.tsx'
import { useUrlState } from '../../../ui/useAddressState.ts'
import { useAutoplay } from '../../../ui/usePlaying.ts'
import type { PageProps } from '../../lab.ts'
import { Agents } from './Agents.tsx'
import { Areas } from './Areas.tsx'
import { USES } from './history.ts'
import { END_s, type Remedy } from './load.ts'
import { fillOfUse } from './looks.ts'
import { EARLIEST_s, formatPlace, readPlace } from './place.ts'
import { Remedies } from './Remedies.tsx'
import styles from './SharingPage.module.css'
import { TimeBar } from './TimeBar.tsx'
import { useFutures, useHistory } from './useHistories.ts'
import { sentenceOf, USE_WORDS } from './words.ts'

/** The real time for which playback shows each simulated second. */
const SECOND_ms = 120

/**
 * Shows 100 agents that three kinds of frameworks share over time (CS162 slide 62). Hadoop starves, and applying a
 * remedy recomputes the rest of the run.
 */
export function SharingPage({ urlState, saveUrlState }: PageProps) {
  const [{ now_s, tried, applied }, setPlace] = useUrlState(urlState, saveUrlState, readPlace, formatPlace)
  const history = useHistory(applied)
  const [playing, play] = useAutoplay(SECOND_ms, () => {
    setPlace((old) => ({ ...old, now_s: Math.min(END_s, old.now_s + 1) }))
    return now_s + 1 < END_s
  })
  // Remedies must be applied in chronological order.
  const earliest_s = Math.max(EARLIEST_s, applied.at(-1)?.at_s ?? 0)
  const canTry = !playing && now_s >= earliest_s && now_s < END_s
  const futures = useFutures(applied, now_s, tried, canTry && history !== undefined)
  const go = (to_s: number) => {
    play(false)
    setPlace((old) => ({ ...old, now_s: to_s }))
  }
  const apply = (remedy: Remedy) =>
    setPlace((old) => ({
      ...old,
      tried: undefined,
      applied: [...old.applied, { remedy, at_s: old.now_s }],
    }))
  const moment = history?.[now_s]
  const counts = moment?.counts
  const done = tried === undefined || futures[tried] !== undefined || !canTry
  return (
    <div className={styles.page} data-projected data-computed={(history && done) || undefined} data-seconds={now_s}>
      <h1 className="visually-hidden">Sharing 100 nodes</h1>
      <div className={styles.voice}>
        <PageNarration
          sentence={[moment ? sentenceOf(moment, applied, now_s) : 'Computing the run…']}
          isLive={!playing}
        />
      </div>
      {history && moment && (
        <>
          <div className={styles.upper} data-aside>
            <Remedies
              history={history}
              forecasts={futures}
              now_s={now_s}
              earliest_s={earliest_s}
              tried={tried}
              applied={applied}
              onTry={(remedy) => setPlace((old) => ({ ...old, tried: remedy }))}
              onApply={apply}
              onUndo={() => setPlace((old) => ({ ...old, applied: old.applied.slice(0, -1) }))}
            />
            <Agents moment={moment} now_s={now_s} />
          </div>
          <div className={styles.lower}>
            <ul className={styles.legend}>
              {USES.map((use) => (
                <li key={use} data-count={use}>
                  <svg width="20" height="14" aria-hidden="true">
                    <rect width="20" height="14" rx="2" fill={fillOfUse(use)} />
                  </svg>
                  {USE_WORDS[use]} <b>{counts?.[use]}</b>
                </li>
              ))}
              {tried && futures[tried] && (
                <li>
                  <svg width="26" height="14" aria-hidden="true">
                    <path className={styles.future} d="M0 7H26" />
                  </svg>
                  Hadoop with the selected change
                </li>
              )}
            </ul>
            <Areas history={history} forecast={tried && futures[tried]} now_s={now_s} onGo={go} />
          </div>
          <TimeBar
            now_s={now_s}
            playing={playing}
            applied_s={applied.map(({ at_s }) => at_s)}
            onGo={go}
            onPlay={() => {
              if (now_s === END_s) setPlace((old) => ({ ...old, now_s: 0 }))
              play(!playing)
            }}
          />
        </>
      )}
    </div>
  )
}
