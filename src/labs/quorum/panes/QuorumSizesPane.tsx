import { ArrowLeft } from 'lucide-react'
import { use } from 'react'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { totalVotesOf } from '../../../protocols/quorum/votes.ts'
import { ComparedRunNameContext } from '../../../store/compareSide.ts'
import { usePlayer } from '../../../store/player/player.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ParameterSlider } from '../../../ui/controls/ParameterSlider.tsx'
import { useMediaQuery } from '../../../ui/hooks/useMediaQuery.ts'
import { editQuorumSizes } from '../actions/editSizes.ts'
import { MAX_REPLICAS_ON_SLIDER, withQuorumConfig } from '../actions/scenarioEdits.ts'
import { SHORT_SCREEN_MEDIA_QUERY } from '../layout/stageLayout.ts'
import { consistencyAnomalyAt } from '../model/consistencyAnomaly.ts'
import { displayedOperationsAt } from '../model/displayedOperations.ts'
import {
  checkQuorumOverlap,
  describeOwnLevels,
  formatOverlapOutcome,
  replicationGuaranteeOf,
  requiredFollowerAcks,
} from '../model/guarantee.ts'
import { overlapGuaranteeConditions } from '../model/stalenessText.ts'
import { isWorstCaseQuorumRun } from '../sliders/sliderRun.ts'
import { editQuorumScenario, useQuorumRun } from '../typedRun.ts'
import styles from './QuorumSizesPane.module.css'
import box from './Verdict.module.css'

/**
 * Sliders for N and either W and R or the number of follower acks, with the guarantee that they give. A change reruns
 * the scenario.
 */
export function QuorumSizesPane() {
  const opened = useQuorumRun()
  const isLow = useMediaQuery(SHORT_SCREEN_MEDIA_QUERY)
  const isCompared = use(ComparedRunNameContext) !== undefined
  if (opened === undefined) return null
  const { scenario, frame } = opened
  const anomaly = isLow ? consistencyAnomalyAt(opened, displayedOperationsAt(frame)) : undefined
  const { config } = scenario
  const { scheme, votes } = config
  const shown = displayedOperationsAt(frame)
  const ownLevels = describeOwnLevels(shown)
  // The verdict is about the requests in the figure, which may set their own W or R.
  const sizes = {
    ...config,
    w: shown.put?.level ? shown.put.need : config.w,
    r: shown.get?.level ? shown.get.need : config.r,
  }
  const maxN = Math.max(MAX_REPLICAS_ON_SLIDER, config.nodes.length)
  const { on, text, kept } = replicationGuaranteeOf(sizes, overlapGuaranteeConditions(scenario))
  const overlap = scheme === 'quorum' ? checkQuorumOverlap(frame, shown, kept) : undefined
  const slider = (size: 'n' | 'w' | 'r', description: string, max: number) => (
    <ParameterSlider
      letter={size.toUpperCase()}
      description={description}
      value={config[size]}
      max={max}
      onChange={(to) => editQuorumSizes({ [size]: to })}
    />
  )
  return (
    <section
      className={styles.pane}
      aria-label="Quorum sizes"
      data-key-object={scenario.goal === undefined || undefined}
    >
      {!isCompared && opened.cursor > 0 && isWorstCaseQuorumRun(opened) && (
        <Button weight="quiet" className={styles.back} onClick={() => usePlayer.getState().seek(0)}>
          <ArrowLeft size={15} aria-hidden="true" />
          Back to the overview
        </Button>
      )}
      {/* With weighted voting, every node is a replica, so N is fixed. */}
      {votes === undefined && slider('n', 'replicas', maxN)}
      {scheme === 'leader' ? (
        <FollowerAcksSlider config={config} />
      ) : (
        <>
          {slider('w', votes ? 'votes to write' : 'write quorum', totalVotesOf(config))}
          {slider('r', votes ? 'votes to read' : 'read quorum', totalVotesOf(config))}
        </>
      )}
      {anomaly ? (
        <p className={`${box.verdict} ${box.apart} ${styles.reason}`} data-trouble={anomaly.kind}>
          <span>
            <b>{anomaly.label}:</b> {anomaly.why}
          </span>
        </p>
      ) : (
        <p
          className={`${box.verdict} ${kept ? '' : box.apart}`}
          data-scheme={scheme}
          data-overlaps={scheme === 'quorum' ? kept : undefined}
        >
          <b>{on}</b>
          <span>
            {ownLevels && `${ownLevels} `}
            {overlap ? formatOverlapOutcome(overlap, votes && 'total votes') : text}
          </span>
        </p>
      )}
    </section>
  )
}

/**
 * The slider for the number of followers that must acknowledge a write. In the leader scheme, it replaces the sliders
 * for W and R.
 */
function FollowerAcksSlider({ config }: { config: QuorumConfig }) {
  return (
    <ParameterSlider
      letter="F"
      description="follower acks"
      min={0}
      value={requiredFollowerAcks(config)}
      max={config.n - 1}
      onChange={(to) =>
        editQuorumScenario('the number of follower acks', (old) => withQuorumConfig(old, { ackAfter: to }))
      }
    />
  )
}
