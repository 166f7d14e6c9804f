import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { editScenario } from '../../../store/editScenario.ts'
import { useSession } from '../../../store/session.ts'
import { Slider } from '../../../ui/Slider.tsx'
import { useMedia } from '../../../ui/timeline/useMedia.ts'
import { LOW_SCREEN } from '../drawing/layout.ts'
import { conditionsOf } from '../picture/chances.ts'
import { followersFirst, formatOverlapOutcome, overlapOutcome, promiseOf } from '../picture/promise.ts'
import { shownOf } from '../picture/shown.ts'
import { troubleAt } from '../picture/trouble.ts'
import { replicaSlider } from '../replicaSlider.ts'
import { USUAL_MOST, withQuorums } from '../sizes.ts'
import styles from './SizesPane.module.css'
import box from './Verdict.module.css'

/** One for the page, so that N finds its way back whatever has been opened since. */
const moved = replicaSlider()

/** N with W and R, or with how many followers a leader waits for, and what they promise. A change runs the scenario again. */
export function SizesPane() {
  const opened = useSession((session) => session.opened)
  const isLow = useMedia(LOW_SCREEN)
  if (opened === undefined) return null
  const { scenario, frame } = opened
  const trouble = isLow ? troubleAt(opened, shownOf(frame)) : undefined
  const config = scenario.config as QuorumConfig
  const { n, scheme } = config
  const most = Math.max(USUAL_MOST, config.nodes.length)
  const { on, text, kept } = promiseOf(config, conditionsOf(scenario))
  const met = scheme === 'quorum' ? overlapOutcome(frame, shownOf(frame), kept) : undefined
  return (
    <section className={styles.pane} aria-label="Quorum sizes">
      <Slider
        letter="N"
        words="replicas"
        value={n}
        max={most}
        onChange={(to) => editScenario('N', (old) => moved(old, to))}
      />
      {scheme === 'leader' ? <Followers config={config} /> : <Quorums config={config} />}
      {trouble ? (
        <p className={`${box.verdict} ${box.apart} ${styles.reason}`} data-trouble={trouble.kind}>
          <span>
            <b>{trouble.label}:</b> {trouble.why}
          </span>
        </p>
      ) : (
        <p
          className={`${box.verdict} ${kept ? '' : box.apart}`}
          data-scheme={scheme}
          data-overlaps={scheme === 'quorum' ? kept : undefined}
        >
          <b>{on}</b>
          <span>{met ? formatOverlapOutcome(met) : text}</span>
        </p>
      )}
    </section>
  )
}

function Quorums({ config: { n, w, r } }: { config: QuorumConfig }) {
  return (
    <>
      <Slider
        letter="W"
        words="write quorum"
        value={w}
        max={n}
        onChange={(to) => editScenario('W', (old) => withQuorums(old, { w: to }))}
      />
      <Slider
        letter="R"
        words="read quorum"
        value={r}
        max={n}
        onChange={(to) => editScenario('R', (old) => withQuorums(old, { r: to }))}
      />
    </>
  )
}

/** A leader waits for followers, not for quorums. */
function Followers({ config }: { config: QuorumConfig }) {
  return (
    <Slider
      letter="F"
      words="follower acks"
      min={0}
      value={followersFirst(config)}
      max={config.n - 1}
      onChange={(to) =>
        editScenario('the number of follower acks', (old) => withQuorums(old, { ackAfter: to }))
      }
    />
  )
}
