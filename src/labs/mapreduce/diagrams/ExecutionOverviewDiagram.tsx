import { typedObjectKeys } from '../../../engine/text/collections.ts'
import { MAPREDUCE_CLIENT, MAPREDUCE_MASTER } from '../../../protocols/mapreduce/state.ts'
import { nthEqualPartOfRange } from '../../../scene/graphics/evenDivision.ts'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, type Point, padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { DiagramBox } from '../../../ui/diagram/DiagramBox.tsx'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import type { TaskPlacementAndRetryStatus } from '../model/attempts.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import { DiagramReducerSwatch, positionInCenteredRow } from './diagramParts.tsx'
import {
  findLatestExecutionStep,
  hasReadInputSplit,
  JOB_EXECUTION_STEPS,
  type JobExecutionStep,
} from './executionSteps.ts'
import { findDiagramArea, ScaledDiagram } from './ScaledDiagram.tsx'

const COLUMNS = {
  split: { x: 0, width: 180, title: 'Input files' },
  map: { x: 370, width: 220, title: 'Map phase' },
  disk: { x: 850, width: 150, title: 'Intermediate files (on local disk)' },
  reduce: { x: 1230, width: 220, title: 'Reduce phase' },
  output: { x: 1616, width: 160, title: 'Output files' },
} as const
type Column = keyof typeof COLUMNS

const USER_PROGRAM = { x: 0, y: 8, width: 250, height: 68 }
const MASTER = { x: 815, y: 8, width: 220, height: 68 }
const SCHEDULE_Y = 122
const TOP = 180

const ARROW_STYLES = {
  planned: { tone: 'muted', width: 2.5, line: 'dashed', opacity: 0.6 },
  done: { tone: 'plain', width: 5 },
  current: { tone: 'message', width: 5 },
} as const
type ArrowStyle = (typeof ARROW_STYLES)[keyof typeof ARROW_STYLES]

const leftOf = ({ x, y, height }: PixelRect): Point => ({ x, y: y + height / 2 })
const rightOf = ({ x, y, width, height }: PixelRect): Point => ({ x: x + width, y: y + height / 2 })
const centerOf = (column: Column) => COLUMNS[column].x + COLUMNS[column].width / 2

/** Draws the six numbered steps of a job. A step gets its label when the run reaches it. */
export function ExecutionOverviewDiagram({ job, box }: { job: JobViewModel; box: Size }) {
  const area = findDiagramArea(box)
  if (area === undefined) return null
  const { maps, reduces, outputs } = job
  const latest = findLatestExecutionStep(job)
  const numberOf = (step: JobExecutionStep | undefined) => (step ? JOB_EXECUTION_STEPS.indexOf(step) + 1 : 0)
  const styleOf = (step: JobExecutionStep, hasHappened: boolean): ArrowStyle =>
    ARROW_STYLES[!hasHappened ? 'planned' : step === latest ? 'current' : 'done']
  const label = (step: JobExecutionStep, x: number, y: number, text: string = step) =>
    numberOf(step) <= numberOf(latest) && (
      <FigureText
        x={x}
        y={y}
        anchor="middle"
        size={32}
        tone={step === latest ? 'message' : 'strong'}
        weight={step === latest ? 700 : 600}
        text={`(${numberOf(step)}) ${text}`}
      />
    )
  const hasReducers = reduces.some(({ worker }) => worker !== undefined)
  return (
    <ScaledDiagram area={area} name="overview">
      {(height) => {
        const bottom = height - 62
        const boxAt = (column: Column, row: number): PixelRect => {
          const count = column === 'reduce' || column === 'output' ? reduces.length : maps.length
          const { center, size } = nthEqualPartOfRange(TOP, bottom, count, 14, row)
          const height = Math.min(size, 84)
          return { x: COLUMNS[column].x, y: center - height / 2, width: COLUMNS[column].width, height }
        }
        const arrow = (from: Column, to: Column, row: number, style: ArrowStyle) => (
          <FigureArrow path={{ corners: [rightOf(boxAt(from, row)), leftOf(boxAt(to, row))] }} {...style} />
        )
        const labelY = (column: Column) => rectCenter(boxAt(column, 0)).y - 32
        return (
          <>
            <g data-node={MAPREDUCE_CLIENT}>
              <DiagramBox box={USER_PROGRAM} radius={34} label="User program" />
            </g>
            <g data-node={MAPREDUCE_MASTER}>
              <DiagramBox box={MASTER} radius={34} look="strong" label="Master" />
            </g>
            <FigureArrow
              path={{ corners: [rightOf(USER_PROGRAM), leftOf(MASTER)] }}
              {...styleOf('submit', latest !== undefined)}
            />
            <ScheduledWorkers column="map" bottom={bottom} style={styleOf('schedule', numberOf(latest) > 1)} />
            <ScheduledWorkers column="reduce" bottom={bottom} style={styleOf('schedule', hasReducers)} />
            {maps.map((map) => (
              <g key={map.index}>
                <DiagramBox box={boxAt('split', map.index)} radius={4} look="data" label={`Split ${map.index}`} />
                {arrow('split', 'map', map.index, styleOf('read', hasReadInputSplit(map)))}
                <WorkerBox box={boxAt('map', map.index)} task={map} />
                {arrow('map', 'disk', map.index, styleOf('local write', map.partitions !== undefined))}
                <DiagramBox box={boxAt('disk', map.index)} radius={4} look={map.partitions ? 'plain' : 'planned'} />
                {map.partitions?.map(({ records }, reducer) => {
                  const disk = boxAt('disk', map.index)
                  const x = nthEqualPartOfRange(
                    disk.x + 12,
                    disk.x + disk.width - 12,
                    reduces.length,
                    0,
                    reducer,
                  ).center
                  const tipY = positionInCenteredRow(rectCenter(boxAt('reduce', reducer)).y, map.index, maps.length, 13)
                  const style = styleOf('remote read', reduces[reducer]?.pieces[map.index] === 'here')
                  return (
                    records > 0 && (
                      <g key={reducer}>
                        <DiagramReducerSwatch reducer={reducer} x={x} y={rectCenter(disk).y} />
                        <FigureArrow
                          path={{ corners: [rightOf(disk), { x: COLUMNS.reduce.x, y: tipY }] }}
                          {...style}
                          width={3}
                        />
                      </g>
                    )
                  )
                })}
              </g>
            ))}
            {reduces.map((reduce) => {
              const { index } = reduce
              const isStored = outputs[index]?.status === 'stored'
              const box = boxAt('reduce', index)
              return (
                <g key={index}>
                  <WorkerBox box={box} task={reduce} />
                  <DiagramReducerSwatch reducer={index} x={centerOf('reduce')} y={box.y - 8} />
                  {arrow('reduce', 'output', index, styleOf('write', isStored))}
                  <DiagramBox
                    box={boxAt('output', index)}
                    radius={4}
                    look={isStored ? 'data' : 'planned'}
                    label={`File ${index}`}
                  />
                </g>
              )
            })}
            {label('submit', 480, 14)}
            {label('schedule', 640, SCHEDULE_Y - 26, 'schedule map')}
            {hasReducers && label('schedule', 1200, SCHEDULE_Y - 26, 'schedule reduce')}
            {label('read', 270, labelY('map'))}
            {label('local write', 726, labelY('map'))}
            {label('remote read', 1106, TOP - 24)}
            {label('write', 1538, labelY('reduce'))}
            {typedObjectKeys(COLUMNS).map((column) => (
              <FigureText
                key={column}
                x={centerOf(column)}
                y={height - 16}
                anchor="middle"
                size={28}
                text={COLUMNS[column].title}
              />
            ))}
          </>
        )
      }}
    </ScaledDiagram>
  )
}

/** The arrow from the master to the workers of one phase, with an outline around these workers. */
function ScheduledWorkers({ column, bottom, style }: { column: Column; bottom: number; style: ArrowStyle }) {
  const { x, width } = COLUMNS[column]
  const outline = padRect({ x, y: TOP, width, height: bottom - TOP }, 10)
  const startX = MASTER.x + MASTER.width * (column === 'map' ? 0.35 : 0.65)
  return (
    <>
      <DiagramBox box={outline} look="group" radius={24} />
      <FigureArrow
        {...style}
        path={{
          corners: [
            { x: startX, y: MASTER.y + MASTER.height },
            { x: startX, y: SCHEDULE_Y },
            { x: centerOf(column), y: SCHEDULE_Y },
            { x: centerOf(column), y: outline.y },
          ],
        }}
      />
    </>
  )
}

function WorkerBox({ box, task: { worker, down } }: { box: PixelRect; task: TaskPlacementAndRetryStatus }) {
  const look = worker === undefined ? 'planned' : down ? 'failed' : 'plain'
  return (
    <g data-node={worker}>
      <DiagramBox box={box} look={look} label={`Worker ${truncateLabel(worker ?? '', 5)}`} />
    </g>
  )
}
