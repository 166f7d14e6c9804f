import { Play } from 'lucide-react'
import { type MouseEvent, type ReactNode, useState } from 'react'
import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import { MAX_LIVE_REPLICAS } from '../../../page-models/live/topics/quorum.ts'
import { currentKeyStepHeadline } from '../../../store/player/keySteps.ts'
import { lectureKeyStepsOf } from '../../../store/player/lectureKeySteps.ts'
import { useView } from '../../../store/view.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { Narration } from '../../../ui/narration/Narration.tsx'
import { LargeSlider } from '../../../ui/page/LargeSlider.tsx'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { MAX_REPLICAS_ON_SLIDER } from '../actions/scenarioEdits.ts'
import { QuorumPairFigure } from '../components/QuorumPairFigure.tsx'
import { useQuorumRun } from '../typedRun.ts'
import { QuorumOverlapRulePanel } from './OverlapRule.tsx'
import { QuorumSizeConsequencesPanel } from './QuorumSizeConsequencesPanel.tsx'
import styles from './QuorumSliderScreen.module.css'
import { playWorstCaseQuorumRun, rerunWorstCaseWithQuorumSizes } from './sliderRun.ts'
import { describeLeastQuorumOverlapFigure, formatLeastQuorumOverlapHeadline } from './sliderText.ts'
import { findLeastOverlappingQuorums, SHOPPING_CART_NAMES } from './worstCase.ts'

const SLIDERS = [
  ['n', 'replicas of each key'],
  ['w', 'replicas that must confirm a write'],
  ['r', 'replicas that must answer a read'],
] as const

const choose = (change: Partial<ReplicaCountAndQuorumSizes>) => rerunWorstCaseWithQuorumSizes(change, 0)

function liveSystemLink({ n, w, r }: ReplicaCountAndQuorumSizes): string {
  return n > MAX_LIVE_REPLICAS ? '#/quorum/live' : `#/quorum/live/n=${n}&w=${w}&r=${r}`
}

function watch({ currentTarget }: MouseEvent<HTMLElement>): void {
  // This button is about to disappear, so move the keyboard focus to the main area.
  currentTarget.closest('main')?.focus({ preventScroll: true })
  playWorstCaseQuorumRun()
}

/**
 * The first screen of the lab: sliders for N, W and R, a figure of the write and read quorums that overlap least, and a
 * button that plays this worst case. The other consequences of the sizes open on demand.
 */
export function QuorumSliderScreen({ topicLine }: { topicLine: ReactNode }) {
  const opened = useQuorumRun()
  const { canInspect, canExplore } = usePermissions()
  const names = useView(({ toggles }) => (toggles.cart ? SHOPPING_CART_NAMES : undefined))
  const [showsDetails, setShowsDetails] = useState(false)
  if (opened === undefined) return null
  const sizes = opened.scenario.config
  // In a lecture, show the key step's headline. Once a slider has moved, the generated headline replaces it.
  const lectureHeadline = lectureKeyStepsOf(opened) && currentKeyStepHeadline(opened)
  return (
    <div className={styles.columns}>
      <section className={styles.stage} aria-label="Figure" data-stage>
        <div className={styles.story}>
          <div>
            {topicLine}
            <Narration sentence={lectureHeadline ?? formatLeastQuorumOverlapHeadline(sizes)} />
          </div>
          <QuorumOverlapRulePanel sizes={sizes} />
        </div>
        <QuorumPairFigure
          className={styles.figure}
          data-figure=""
          data-arrangement="sliders"
          n={sizes.n}
          pair={findLeastOverlappingQuorums(sizes)}
          description={describeLeastQuorumOverlapFigure(sizes, names)}
          names={names}
          readTitle="Worst-case read quorum"
        />
        <div className={styles.controls}>
          <div className={styles.sliders} role="group" aria-label="Quorum sizes" data-key-object data-control>
            {SLIDERS.map(([name, meaning]) => (
              <LargeSlider
                key={name}
                label={name.toUpperCase()}
                meaning={meaning}
                value={sizes[name]}
                stops={inclusiveIntegerRange(1, name === 'n' ? Math.max(sizes.n, MAX_REPLICAS_ON_SLIDER) : sizes.n)}
                onChange={(to) => choose({ [name]: to })}
              />
            ))}
          </div>
          <div className={styles.buttons} data-control data-aside hidden={!canExplore}>
            <Button
              weight="solid"
              className={styles.watch}
              title="Play this write and this read, one message at a time"
              onClick={watch}
            >
              <Play size={16} fill="currentColor" />
              Watch it happen
            </Button>
            <Button weight="quiet" aria-expanded={showsDetails} onClick={() => setShowsDetails(!showsDetails)}>
              {showsDetails ? 'Hide details' : 'Show details'}
            </Button>
            <a href={liveSystemLink(sizes)} title="Measure stale reads, latency and failures in a running system">
              Try it live
            </a>
          </div>
        </div>
      </section>
      {(showsDetails || !canInspect) && <QuorumSizeConsequencesPanel sizes={sizes} onChoose={choose} />}
    </div>
  )
}
