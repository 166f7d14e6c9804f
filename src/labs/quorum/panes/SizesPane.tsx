import { ArrowLeft } from 'lucide-react'
import { use } from 'react'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { editScenario } from '../../../store/editScenario.ts'
import { usePlayer } from '../../../store/player.ts'
import { useSession } from '../../../store/session.ts'
import { CompareSideContext } from '../../../store/versus/side.ts'
import { Button } from '../../../ui/Button.tsx'
import { ParameterSlider } from '../../../ui/Slider.tsx'
import { useMediaQuery } from '../../../ui/timeline/useMedia.ts'
import { LOW_SCREEN } from '../drawing/layout.ts'
import { editSizes } from '../editSizes.ts'
import { conditionsOf } from '../picture/chances.ts'
import { followersFirst, formatOverlapOutcome, overlapOutcome, promiseOf } from '../picture/promise.ts'
import { shownOf } from '../picture/shown.ts'
import { troubleAt } from '../picture/trouble.ts'
import { MAX_SLIDER_N, withQuorums } from '../sizes.ts'
import { isSliderRun } from '../sliders/sliderRun.ts'
import styles from './SizesPane.module.css'
import box from './Verdict.module.css'

/**
 * Sliders for N and either W and R or the number of follower acks, with the guarantee that they give. A change reruns
 * the scenario.
 */
export function SizesPane() {
  const opened = useSession((session) => session.opened)
  const isLow = useMediaQuery(LOW_SCREEN)
  const isCompared = use(CompareSideContext) !== undefined
  if (opened === undefined) return null
  const { scenario, frame } = opened
  const trouble = isLow ? troubleAt(opened, shownOf(frame)) : undefined
  const config = scenario.config as QuorumConfig
  const { n, scheme } = config
  const most = Math.max(MAX_SLIDER_N, config.nodes.length)
  const { on, text, kept } = promiseOf(config, conditionsOf(scenario))
  const met = scheme === 'quorum' ? overlapOutcome(frame, shownOf(frame), kept) : undefined
  return (
    <section
      className={styles.pane}
      aria-label="Quorum sizes"
      data-key-object={scenario.goal === undefined || undefined}
    >
      {!isCompared && opened.cursor > 0 && isSliderRun(opened) && (
        <Button weight="quiet" className={styles.back} onClick={() => usePlayer.getState().seek(0)}>
          <ArrowLeft size={15} aria-hidden="true" />
          Back to the overview
        </Button>
      )}
      <ParameterSlider letter="N" description="replicas" value={n} max={most} onChange={(to) => editSizes({ n: to })} />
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
      <ParameterSlider
        letter="W"
        description="write quorum"
        value={w}
        max={n}
        onChange={(to) => editSizes({ w: to })}
      />
      <ParameterSlider letter="R" description="read quorum" value={r} max={n} onChange={(to) => editSizes({ r: to })} />
    </>
  )
}

/** A leader waits for follower acks instead of quorums. */
function Followers({ config }: { config: QuorumConfig }) {
  return (
    <ParameterSlider
      letter="F"
      description="follower acks"
      min={0}
      value={followersFirst(config)}
      max={config.n - 1}
      onChange={(to) => editScenario('the number of follower acks', (old) => withQuorums(old, { ackAfter: to }))}
    />
  )
}
