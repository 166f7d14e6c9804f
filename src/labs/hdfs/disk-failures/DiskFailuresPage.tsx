import { use, useState } from 'react'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import {
  DISK_FAILURE_DAY_CHOICES,
  DISK_REPAIR_CHOICES,
  DISK_REPLICA_CHOICES,
  DISK_RUN_CHOICES,
  diskFailuresUrlCodec,
  MEAN_DISK_LIFETIME_DAYS,
  simulateDiskFailures,
} from '../../../page-models/hdfs/diskFailures.ts'
import { isNarrowBox } from '../../../scene/graphics/figureSpace.ts'
import { createCrossMarkSvgPath, rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintText } from '../../../scene/graphics/tones.ts'
import { useLectureTask } from '../../../store/presentedStop.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { DiscreteValueSlider } from '../../../ui/controls/DiscreteValueSlider.tsx'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { LectureHeadlineContext } from '../../../ui/narration/lectureClaimContext.ts'
import { CalculatorPage, CalculatorSection } from '../../../ui/page/CalculatorPage.tsx'
import { usePageState } from '../../../ui/page/usePageState.ts'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { DataTable } from '../../../ui/stage/TableView.tsx'
import type { LabPageProps } from '../../lab.ts'
import controls from '../controls/pageControls.module.css'
import grid from './DiskFailuresPage.module.css'
import {
  DISK_REPAIR_LABELS,
  type DiskSettings,
  keyOfDiskSettings,
  LossRiskChart,
  type RiskChartTries,
} from './LossRiskChart.tsx'

/** Shows how soon a file on many disks loses a block, with and without replicas and repair. */
export function DiskFailuresPage(props: LabPageProps) {
  const [settings, update] = usePageState(props, diskFailuresUrlCodec)
  const { days, replicas, repair, run } = settings
  const { liveReplicas, failed, lost } = simulateDiskFailures(settings)
  const [time, lifetime] = [days, MEAN_DISK_LIFETIME_DAYS].map((count) => formatCountWithSeparators(count, 'day'))
  const [failures, losses] = [
    formatCountWithSeparators(failed, 'failed disk'),
    formatCountWithSeparators(lost, 'block'),
  ]
  const status = failed > 0 ? `Day ${days}: ${failures}, ${losses} lost` : `Day ${days}: all disks work`
  const taskStep = useLectureTask()
  const [start, solution] = [taskStep?.at, taskStep?.task?.solution?.at].map((at) =>
    typeof at === 'string' ? diskFailuresUrlCodec.read(at) : undefined,
  )
  // The students' copy of an assignment has no solution, but a goal can name the age.
  const ageInGoal = taskStep?.task?.goals?.flatMap(({ check }) => check).find(({ path }) => path === 'days')?.equals
  // A task that is solved without another age needs no slider for it, which leaves more height to the figure.
  const isAgeFixed = (solution?.days ?? ageInGoal) === days && start?.days === days
  const [tries, setTries] = useState<readonly string[]>([])
  const { canExplore } = usePermissions()
  // A written headline without a task is about one run.
  const hasHeadline = use(LectureHeadlineContext) !== undefined
  const hasTries = isAgeFixed || (repair !== 'never' && canExplore && !hasHeadline)
  // With repair, a loss is rare, so one run says little.
  if (hasTries && !tries.includes(keyOfDiskSettings(settings))) setTries([...tries, keyOfDiskSettings(settings)])
  // Once the task is solved, the other risks give nothing away.
  const isRevealed = (cell: DiskSettings) =>
    [cell, solution].some((shown) => shown && tries.includes(keyOfDiskSettings(shown)))
  const caption =
    replicas > 1 || hasTries
      ? `${hasTries ? 'One run: ' : ''}${formatCountWithSeparators(replicas, 'replica')} (${replicas}× space), ${repair === 'never' ? 'no repair' : `repair in ${DISK_REPAIR_LABELS[repair]}`}`
      : 'Each tile is a block on one of 1,000 disks'
  const sliders = (
    <>
      <DiscreteValueSlider
        description="Replicas"
        stops={DISK_REPLICA_CHOICES}
        value={replicas}
        onChange={(to) => update({ replicas: to })}
      />
      <DiscreteValueSlider
        description="Time to repair"
        stops={[...DISK_REPAIR_CHOICES.keys()]}
        value={DISK_REPAIR_CHOICES.indexOf(repair)}
        text={DISK_REPAIR_LABELS[repair]}
        onChange={(to) => update({ repair: DISK_REPAIR_CHOICES[to] ?? repair })}
      />
    </>
  )
  return (
    <CalculatorPage
      title="A thousand disks"
      sentence={`Each disk stores ${formatCountWithSeparators(replicas, 'block')} of a file, and lasts ${lifetime} on average. After ${time}, the file has lost *${losses}*.`}
      tools={
        !isAgeFixed && <Button onClick={() => update({ run: (run % DISK_RUN_CHOICES.length) + 1 })}>Run again</Button>
      }
      figure={(size) => (
        <BlockGrid
          {...{ liveReplicas, settings, status, caption, size }}
          tries={hasTries ? { isRevealed, onTry: update } : undefined}
        />
      )}
      table={
        <>
          {/* The chart is the only control of a task, and the table replaces the chart. */}
          {isAgeFixed && <div className={controls.sliders}>{sliders}</div>}
          <DataTable
            caption="Disk failures"
            titles={['Day', 'Failed disks', 'Lost blocks']}
            rows={DISK_FAILURE_DAY_CHOICES.map((day) => {
              const result = simulateDiskFailures({ ...settings, days: day })
              return [day, result.failed, result.lost]
            })}
          />
        </>
      }
      footer={
        !isAgeFixed && (
          <CalculatorSection title="Settings" showInPresenterMode>
            <div className={controls.sliders}>
              <DiscreteValueSlider
                description="Age of the file"
                stops={DISK_FAILURE_DAY_CHOICES}
                value={days}
                text={time}
                onChange={(to) => update({ days: to })}
              />
              {sliders}
            </div>
          </CalculatorSection>
        )
      }
    />
  )
}

interface BlockGridProps {
  readonly liveReplicas: readonly number[]
  readonly settings: DiskSettings
  readonly status: string
  readonly caption: string
  readonly tries: RiskChartTries | undefined
  readonly size: ElementSize
}

function BlockGrid({ liveReplicas, settings, status, caption, tries, size }: BlockGridProps) {
  const { replicas } = settings
  const isNarrow = isNarrowBox(size)
  // The columns do not depend on the height, so that a block keeps its position when a question opens or closes.
  const [fontSize, columns] = isNarrow ? [14, 40] : [20, tries ? 40 : 50]
  const smallFontSize = Math.max(13, 0.75 * fontSize)
  const top = 3 * fontSize
  // The chart of tries is beside the grid. In a narrow box, it takes the grid's place, unless there is height for both.
  const hasGrid = !(tries && isNarrow && size.height < 480)
  const width = tries && !isNarrow ? size.width / 2 - 16 : size.width
  const bottom = hasGrid ? size.height - (tries && isNarrow ? 270 : 0) : top
  const triesBox = isNarrow
    ? { x: 0, y: bottom, width, height: size.height - bottom }
    : { x: width + 32, y: 4, width, height: bottom - 4 }
  const pitch = { x: width / columns, y: (bottom - top - 28) / (liveReplicas.length / columns) }
  const tile = { width: 0.82 * pitch.x, height: pitch.y - 0.18 * pitch.x }
  const crossRadius = Math.min(tile.width, tile.height) / 4
  const kindOf = (live: number) => (live === 0 ? 1 : live < replicas ? 2 : 0)
  const kinds = [
    { label: 'intact', className: grid.intact },
    { label: 'lost', className: grid.lost },
    { label: 'missing a replica', className: grid.atRisk },
  ].map((kind, index) => ({
    ...kind,
    corners: liveReplicas.flatMap((live, i) =>
      kindOf(live) === index ? { x: (i % columns) * pitch.x, y: top + Math.floor(i / columns) * pitch.y } : [],
    ),
  }))
  const crosses = (kinds[1]?.corners ?? []).map(({ x, y }) =>
    createCrossMarkSvgPath(rectCenter({ x, y, ...tile }), crossRadius),
  )
  return (
    <svg {...size} role="group" aria-label={status} data-tall-task={tries && 'medium'} data-key-object>
      <FigureText
        x={0}
        y={0.65 * fontSize}
        size={fontSize}
        {...paintText(crosses.length > 0 ? 'failed' : 'strong')}
        text={status}
      />
      <FigureText x={0} y={2.3 * fontSize - 0.35 * smallFontSize} size={smallFontSize} text={caption} />
      {hasGrid && (
        <g>
          {kinds.map(({ label, className, corners }, i) => (
            <g key={label}>
              <path
                className={className}
                d={corners.map(({ x, y }) => `M${x},${y}h${tile.width}v${tile.height}H${x}z`).join('')}
              />
              {(replicas > 1 || i < 2) && (
                <g transform={`translate(${i * 7.8 * smallFontSize},${bottom - 18})`}>
                  <rect className={className} width={12} height={12} />
                  <FigureText
                    x={17}
                    y={6}
                    size={smallFontSize}
                    text={formatCountWithSeparators(corners.length, label, label)}
                  />
                </g>
              )}
            </g>
          ))}
          <path d={crosses.join('')} stroke="var(--paper)" strokeWidth={crossRadius / 2} />
        </g>
      )}
      {tries && <LossRiskChart {...{ tries, settings }} box={triesBox} />}
    </svg>
  )
}
