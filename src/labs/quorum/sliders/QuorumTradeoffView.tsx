import { Play } from 'lucide-react'
import { type MouseEvent, type ReactNode, Suspense, useState } from 'react'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems, inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import { quorumPairWithLeastOverlap, type WriteAndReadQuorumPair } from '../../../experiments/quorum/quorumPair.ts'
import type { QuorumPairNames } from '../../../experiments/quorum/sliders/worstCase.ts'
import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import { MAX_LIVE_REPLICAS } from '../../../page-models/live/topics/quorum.ts'
import { QUORUM_LIMITS } from '../../../protocols/quorum/config.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { lazyComponent } from '../../../ui/lazyComponent.ts'
import { NarrationOrLectureHeadline } from '../../../ui/narration/Narration.tsx'
import { LabPageFrame } from '../../../ui/page/LabPageFrame.tsx'
import { LargeSlider } from '../../../ui/page/LargeSlider.tsx'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { MAX_REPLICAS_ON_SLIDER } from '../actions/scenarioEdits.ts'
import { QuorumPairFigure } from '../components/QuorumPairFigure.tsx'
import {
  type QuorumCalculatorSettings,
  quorumCalculatorUrlCodec,
  withQuorumParameters,
} from '../pages/explore/exploreSettings.ts'
import { quorumMetricById } from '../pages/explore/metrics.ts'
import { QuorumMetricMap } from '../panes/QuorumMetricMap.tsx'
import { QuorumOverlapRule } from './OverlapRule.tsx'
import { QuorumChooser } from './QuorumChooser.tsx'
import styles from './QuorumTradeoffView.module.css'
import { describeQuorumPairFigure, formatLeastQuorumOverlapHeadline } from './sliderText.ts'
import { QuorumTradeoffQuestions } from './TradeoffQuestions.tsx'

const QuorumSystemDetails = lazyComponent(
  async () => (await import('../pages/explore/QuorumSystemDetails.tsx')).QuorumSystemDetails,
)

const SLIDERS = [
  ['n', 'replicas of each key'],
  ['w', 'replicas must confirm a write'],
  ['r', 'replicas must answer a read'],
] as const

const N_VALUES = [...inclusiveIntegerRange(1, MAX_REPLICAS_ON_SLIDER), 15, 20, 25, 30, 40, 50, 60, 80, 100]

/** A link may have an N that the slider does not offer. */
const listValuesOfN = (n: number, maxN: number): number[] =>
  distinctItems([...N_VALUES.filter((value) => value <= maxN), n]).sort((a, b) => a - b)

function liveSystemLink({ n, w, r }: ReplicaCountAndQuorumSizes): string {
  return n > MAX_LIVE_REPLICAS ? '#/quorum/live' : `#/quorum/live/n=${n}&w=${w}&r=${r}`
}

interface QuorumTradeoffViewProps {
  settings: QuorumCalculatorSettings
  maxN: number
  /** The topic line of the run, if the view is the first screen of a run. */
  topicLine?: ReactNode
  /** Replaces the generated headline. */
  headline?: Sentence | undefined
  names?: QuorumPairNames | undefined
  /** Whether the four questions and the map appear beside the figure. */
  showsTradeoffs?: boolean
  /** Whether the disclosure starts open. */
  opensDetails?: boolean
  /** The quorums that the user has chosen in place of the worst case. */
  chosen?: WriteAndReadQuorumPair | undefined
  /** If set, the user can choose the quorums by clicking replicas. */
  onChoose?: (pair: WriteAndReadQuorumPair) => void
  onChange(settings: QuorumCalculatorSettings): void
  /** Plays the drawn case in the simulator. */
  onWatch(): void
}

/** Sliders for N, W and R, the write and read quorums that overlap least, and the tradeoffs of these sizes. */
export function QuorumTradeoffView(props: QuorumTradeoffViewProps) {
  const {
    settings,
    maxN,
    topicLine,
    headline,
    names,
    showsTradeoffs = true,
    chosen,
    onChoose,
    onChange,
    onWatch,
  } = props
  const { n } = settings
  const { canEdit, canExplore } = usePermissions()
  const pair = chosen ?? quorumPairWithLeastOverlap(settings)
  const isWorstCase = chosen === undefined
  const figure = {
    className: styles.figure,
    'data-figure': '',
    'data-arrangement': 'sliders',
    description: describeQuorumPairFigure(n, pair, isWorstCase),
    n,
    pair,
    names,
    isWorstCase,
  }
  const set = (change: Partial<QuorumCalculatorSettings>) => onChange(withQuorumParameters(settings, change))
  const canWatch = n <= QUORUM_LIMITS.replicas
  function watch({ currentTarget }: MouseEvent<HTMLElement>): void {
    // This button is about to disappear, so move the keyboard focus to the main area.
    currentTarget.closest('main')?.focus({ preventScroll: true })
    onWatch()
  }
  return (
    <LabPageFrame
      title="Explore N, W and R"
      topicLine={topicLine}
      className={styles.view}
      data-stage
      data-choice={quorumCalculatorUrlCodec.format(settings)}
      narration={<NarrationOrLectureHeadline sentence={headline ?? formatLeastQuorumOverlapHeadline(settings)} />}
      sidebar={
        showsTradeoffs && (
          <TradeoffPanel settings={settings} opensDetails={props.opensDetails ?? false} onChange={set} />
        )
      }
      tools={
        <>
          <div className={styles.sliders} role="group" aria-label="Quorum sizes" data-key-object data-control>
            {SLIDERS.map(([name, meaning]) => (
              <LargeSlider
                key={name}
                label={name.toUpperCase()}
                meaning={meaning}
                value={settings[name]}
                stops={name === 'n' ? listValuesOfN(n, maxN) : inclusiveIntegerRange(1, n)}
                onChange={(to) => set({ [name]: to })}
              />
            ))}
          </div>
          <div className={styles.buttons} data-control data-aside hidden={!canExplore}>
            <Button
              weight="solid"
              className={styles.watch}
              title="Play this write and this read, one message at a time"
              disabled={!canWatch}
              onClick={watch}
            >
              <Play size={16} fill="currentColor" />
              Watch it happen
            </Button>
            {canWatch ? (
              <a href={liveSystemLink(settings)} title="Measure stale reads, latency and failures in a running system">
                Try it live
              </a>
            ) : (
              <p>Needs N ≤ {QUORUM_LIMITS.replicas}</p>
            )}
          </div>
        </>
      }
    >
      <QuorumOverlapRule system={settings} />
      {onChoose && canExplore ? (
        <QuorumChooser {...figure} onChoose={canEdit && settings.lost === 0 ? onChoose : undefined} />
      ) : (
        <QuorumPairFigure {...figure} />
      )}
    </LabPageFrame>
  )
}

interface TradeoffPanelProps {
  opensDetails: boolean
  settings: QuorumCalculatorSettings
  onChange(change: Partial<QuorumCalculatorSettings>): void
}

function TradeoffPanel({ settings, opensDetails, onChange }: TradeoffPanelProps) {
  const [isOpen, setIsOpen] = useState(opensDetails)
  const metric = quorumMetricById(settings.figure)
  return (
    <aside className={styles.panel} aria-label="Tradeoffs">
      <QuorumTradeoffQuestions system={settings} />
      <section className={styles.map}>
        <h2>{metric.name} for each W and R</h2>
        <QuorumMetricMap settings={settings} marksMinorityWrites onChoose={onChange} />
        <p data-aside>
          {metric.id === 'stale'
            ? '✓ means that no read is stale. The chances assume that the write reached exactly W replicas.'
            : metric.meaning}
        </p>
      </section>
      <details open={isOpen} onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)} data-aside data-control>
        <summary>Disk loss, availability and all quorum pairs</summary>
        {isOpen && (
          <Suspense fallback={<div aria-busy="true" />}>
            <QuorumSystemDetails settings={settings} onChange={onChange} />
          </Suspense>
        )}
      </details>
    </aside>
  )
}
