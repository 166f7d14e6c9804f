import { min, range } from 'd3-array'
import { formatCount } from '../../../../engine/text/plural.ts'
import { resourceAmount } from '../../../../protocols/mesos/resources.ts'
import { paintShape } from '../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import {
  type DominantShareDiagramLayout,
  getQueueRowParts,
  type ShareDiagramRow,
} from '../../layout/dominantShareDiagram.ts'
import { getFrameworkColors } from '../../model/frameworkStyle.ts'

/** More tasks would be too narrow to count. */
const MAX_DRAWN_TASKS = 40
const MISSING_TASK = { ...paintShape('failed'), strokeDasharray: '3 2' }

/** Counts the tasks that would fit into a framework's equal part of the cluster, above the tasks that it runs. */
export function StaticPartitionRow({ row, diagram }: { row: ShareDiagramRow; diagram: DominantShareDiagramLayout }) {
  const { body: box, isWide } = getQueueRowParts(row)
  const { name, identity, demand, tasks } = row.framework
  const { bars, partitions } = diagram
  const { line: base, ink, tint } = getFrameworkColors(identity)
  const shared = tasks.filter(({ state }) => state !== 'next').length
  const part = partitions.length === 2 ? 'half' : 'part'
  const lineHeight = box.height / 2
  const size = isWide && lineHeight > 19 ? 15 : 13
  const titleWidth = (isWide ? 7 : 5.3) * size
  /** Each line is one text, if there is no space for columns or no single task size to count with. */
  const drawAsText = (fixedPart: number | '?', isLoser = false) => (
    <g data-partition={name}>
      {[
        [
          ...(fixedPart === '?' ? [`Fixed ${part}: depends on the task sizes`, 'Task sizes differ', 'Sizes vary'] : []),
          `Fixed ${fixedPart}`,
          `${fixedPart}`,
        ],
        [`With sharing: ${formatCount(shared, 'task')}`, `Sharing ${shared}`, `Now ${shared}`, `${shared}`],
      ].map((text, line) => (
        <FigureText
          key={line}
          {...{ text, size }}
          x={box.x}
          y={box.y + (line + 0.5) * lineHeight}
          width={box.width + 6}
          fill={line && isLoser ? 'var(--fail-ink)' : ink}
        />
      ))}
    </g>
  )
  if (demand === undefined) return drawAsText('?')
  const capacityInTasks = min(bars, (bar) => bar.capacity / resourceAmount(demand, bar.kind)) ?? 0
  const fixed = Math.floor(capacityInTasks / partitions.length)
  if (box.width < titleWidth + 2 * size) return drawAsText(fixed, shared < fixed)
  const difference = shared === fixed ? 'the same' : `${Math.abs(shared - fixed)} ${shared > fixed ? 'more' : 'fewer'}`
  const lines = [
    { count: fixed, title: isWide ? `In a fixed ${part}` : `Fixed ${part}`, note: '', fill: tint, color: ink },
    {
      count: shared,
      title: isWide ? 'With sharing' : 'Sharing',
      note: ` (${difference})`,
      fill: base,
      color: shared < fixed ? 'var(--fail-ink)' : ink,
    },
  ]
  // A narrow row has only the numbers.
  const maxDrawn = isWide ? MAX_DRAWN_TASKS : 0
  const pitch = Math.min(lineHeight, (box.width - titleWidth - 9 * size) / Math.max(1, fixed, shared))
  return (
    <g data-partition={name}>
      {lines.map(({ count, title, note, fill, color }, line) => {
        const text = { y: box.y + (line + 0.5) * lineHeight, size, weight: note ? 650 : 450, fill: color }
        const drawn = Math.min(Math.max(count, fixed), maxDrawn)
        const indent = titleWidth + (isWide ? drawn * pitch + 6 : 0)
        return (
          <g key={line}>
            <FigureText {...text} x={box.x} text={[title]} width={box.width} />
            {range(drawn).map((i) => (
              <rect
                key={i}
                x={box.x + titleWidth + i * pitch}
                y={text.y - 0.36 * lineHeight}
                width={0.78 * pitch}
                height={0.72 * lineHeight}
                rx={3}
                {...(i < count ? { fill, stroke: base } : MISSING_TASK)}
              />
            ))}
            <FigureText
              {...text}
              x={box.x + indent}
              text={[formatCount(count, 'task') + note, count + note, String(count)]}
              width={box.width - indent + 6}
            />
          </g>
        )
      })}
    </g>
  )
}
