import { range } from 'd3-array'
import { type CSSProperties, useMemo } from 'react'
import { maxOverItems } from '../../../../engine/text/collections.ts'
import { formatCount } from '../../../../engine/text/plural.ts'
import {
  SCALE_OUT_TASK_COUNTS,
  type ScaleOutJobTime,
  scaleOutUrlCodec,
  simulateScaleOut,
} from '../../../../page-models/mapreduce/scale-out/jobTimes.ts'
import { nthEqualPartOfRange } from '../../../../scene/graphics/evenDivision.ts'
import { DiscreteValueSlider } from '../../../../ui/controls/DiscreteValueSlider.tsx'
import { DiagramBox } from '../../../../ui/diagram/DiagramBox.tsx'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { CalculatorPage, CalculatorSection } from '../../../../ui/page/CalculatorPage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import type { LabPageProps } from '../../../lab.ts'
import { PageFillingDiagram } from '../../diagrams/PageDiagram.tsx'
import { diagramColorsOfReducer } from '../../diagrams/taskScheduleChart.ts'

const MACHINES_PER_ROW = 8
const TIME_LABEL_WIDTH = 150

/** Shows how the time of one job falls when machines are added to the cluster. */
export function ScaleOutPage(props: LabPageProps) {
  const [{ tasks }, update] = usePageState(props, scaleOutUrlCodec)
  const times = useMemo(() => simulateScaleOut(tasks), [tasks])
  const [smallest, largest] = [times[0], times.at(-1)] as [ScaleOutJobTime, ScaleOutJobTime]
  return (
    <CalculatorPage
      title="Scale out"
      sentence={`A job with ${formatCount(tasks, 'map task')} takes ${smallest.minutes} minutes on one machine, and *${largest.minutes} minutes on ${largest.workers} machines*.`}
      tools={null}
      figure={(size) => (
        <PageFillingDiagram size={size} name="scale-out" label="Job time for each number of machines">
          {(diagramSize) => <JobTimeBars times={times} tasks={tasks} size={diagramSize} />}
        </PageFillingDiagram>
      )}
      table={
        <DataTable
          caption="Job time"
          titles={['Machines', 'Job time (minutes)']}
          rows={times.map(({ workers, minutes }) => [workers, minutes])}
        />
      }
      footer={
        <>
          <CalculatorSection title="Job" hasMainSettings>
            <DiscreteValueSlider
              letter="M"
              description="map tasks"
              stops={SCALE_OUT_TASK_COUNTS}
              value={tasks}
              onChange={(to) => update({ tasks: to })}
            />
          </CalculatorSection>
          <CalculatorSection title="Assumptions">
            <p>
              Every task takes one minute, and a machine runs one task at a time. One reducer runs after the map tasks,
              so more machines cannot shorten its minute.
            </p>
          </CalculatorSection>
        </>
      }
    />
  )
}

function JobTimeBars({
  times,
  tasks,
  size: { width, height },
}: {
  times: readonly ScaleOutJobTime[]
  tasks: number
  size: ElementSize
}) {
  const isNarrow = width < 1000
  const [iconsX, iconPitch] = isNarrow ? [60, 22] : [240, 44]
  const barX = iconsX + MACHINES_PER_ROW * iconPitch + 30
  const minuteWidth = (width - barX - TIME_LABEL_WIDTH) / maxOverItems(times, ({ minutes }) => minutes)
  return (
    <>
      <FigureText x={0} y={20} size={30} text={isNarrow ? 'Machines' : 'Cluster'} />
      <FigureText
        x={barX}
        y={20}
        size={30}
        text={
          isNarrow
            ? 'Job time'
            : `One box is a minute: ${formatCount(tasks, 'parallel task')}, then a final task (blue)`
        }
      />
      {times.map(({ workers, minutes }, row) => {
        const { center } = nthEqualPartOfRange(60, height, times.length, 0, row)
        const iconsTop = center - 22 * Math.ceil(workers / MACHINES_PER_ROW)
        return (
          <g key={workers} data-workers={workers}>
            <FigureText
              x={0}
              y={center}
              size={34}
              tone="strong"
              text={isNarrow ? workers : formatCount(workers, 'machine')}
            />
            {range(workers).map((i) => (
              <DiagramBox
                key={i}
                box={{
                  x: iconsX + (i % MACHINES_PER_ROW) * iconPitch,
                  y: iconsTop + 44 * Math.floor(i / MACHINES_PER_ROW) + 3,
                  width: 0.78 * iconPitch,
                  height: 38,
                }}
                radius={5}
                look="strong"
                label={isNarrow ? undefined : '≡'}
              />
            ))}
            {range(minutes).map((i) => (
              <g key={i} style={diagramColorsOfReducer(0) as CSSProperties}>
                <DiagramBox
                  box={{ x: barX + i * minuteWidth, y: center - 32, width: 0.88 * minuteWidth, height: 64 }}
                  radius={6}
                  look={i < minutes - 1 ? 'plain' : 'current'}
                />
              </g>
            ))}
            <FigureText
              x={barX + minutes * minuteWidth + 18}
              y={center}
              size={38}
              tone="strong"
              text={`${minutes} min`}
            />
          </g>
        )
      })}
    </>
  )
}
