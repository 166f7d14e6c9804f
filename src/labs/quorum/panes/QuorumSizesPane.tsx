import { ArrowLeft } from 'lucide-react'
import { totalReplicaVotes } from '../../../protocols/quorum/votes.ts'
import { jumpToStep } from '../../../store/player/player.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ParameterSlider } from '../../../ui/controls/ParameterSlider.tsx'
import { usePermissions } from '../../../ui/page/usePermissions.ts'

import { editQuorumSizes, rerunWithQuorumConfig } from '../actions/editSizes.ts'
import { MAX_REPLICAS_ON_SLIDER } from '../actions/scenarioEdits.ts'

import { displayedOperationsAt } from '../model/displayedOperations.ts'
import {
  checkQuorumOverlap,
  countRequiredFollowerAcks,
  describeOverriddenQuorumSizes,
  formatOverlapOutcome,
  replicationGuaranteeOf,
} from '../model/guarantee.ts'
import { listConditionsForFreshReads } from '../model/stalenessText.ts'
import { isQuorumSliderRun } from '../sliders/sliderRun.ts'
import { useQuorumRun } from '../typedRun.ts'
import styles from './QuorumSizesPane.module.css'
import box from './Verdict.module.css'

/**
 * Sliders for N and either W and R or the number of follower acks, with the guarantee that they give. A change reruns
 * the scenario.
 */
export function QuorumSizesPane() {
  const opened = useQuorumRun()
  const { canEdit } = usePermissions()
  if (opened === undefined) return null
  const { scenario, frame } = opened

  const { config } = scenario
  const { scheme, votes } = config
  const shown = displayedOperationsAt(frame)

  // A put or get can override the scenario's W or R. Evaluate the guarantee for the sizes that the displayed requests
  // use.
  const sizes = {
    ...config,
    w: shown.put?.level ? shown.put.need : config.w,
    r: shown.get?.level ? shown.get.need : config.r,
  }
  const maxN = Math.max(MAX_REPLICAS_ON_SLIDER, config.nodes.length)
  const { on, text, kept } = replicationGuaranteeOf(sizes, listConditionsForFreshReads(scenario))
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
      {canEdit && opened.cursor > 0 && isQuorumSliderRun(opened) && (
        <Button weight="quiet" className={styles.back} onClick={() => jumpToStep(0)}>
          <ArrowLeft size={15} />
          Back to the overview
        </Button>
      )}
      {/* With weighted voting, every node is a replica, so N is fixed. */}
      {votes === undefined && slider('n', 'replicas', maxN)}
      {scheme === 'leader' ? (
        <ParameterSlider
          letter="F"
          description="follower acks"
          min={0}
          value={countRequiredFollowerAcks(config)}
          max={config.n - 1}
          onChange={(ackAfter) => rerunWithQuorumConfig('the number of follower acks', { ackAfter })}
        />
      ) : (
        <>
          {slider('w', votes ? 'votes to write' : 'write quorum', totalReplicaVotes(config))}
          {slider('r', votes ? 'votes to read' : 'read quorum', totalReplicaVotes(config))}
        </>
      )}

      <p
        className={`${box.verdict} ${kept ? '' : box.apart}`}
        data-scheme={scheme}
        data-overlaps={scheme === 'quorum' ? kept : undefined}
      >
        <b>{on}</b>
        <span>
          {describeOverriddenQuorumSizes(shown)}
          {overlap ? formatOverlapOutcome(overlap, votes && 'total votes') : text}
        </span>
      </p>
    </section>
  )
}
