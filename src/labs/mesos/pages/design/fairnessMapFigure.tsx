import { cross, range } from 'd3-array'
import { formatCount } from '../../../../engine/text/plural.ts'
import {
  EXAMPLE_RESOURCE_KINDS,
  EXAMPLE_TASK_SIZES,
  fillClusterByRule,
  listUnfairPairs,
} from '../../../../page-models/mesos/design/manualOffers.ts'
import {
  EXAMPLE_ALLOCATION_RULES,
  EXAMPLE_TASK_LIMITS,
  type MesosDesignUrlState,
} from '../../../../page-models/mesos/design/urlState.ts'
import { resourcesEqual } from '../../../../protocols/mesos/resources.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { MESOS_TITLE } from '../../components/figureParts.tsx'
import { AllocatedResourceBar } from './AllocationDiagram.tsx'
import styles from './MesosDesignPage.module.css'
import { DESIGN_PANEL_SIZE, type MesosDesignFigure } from './panel.tsx'

export const ALLOCATION_RULE_LABELS = { turns: 'Take turns', sum: 'Sum of shares', drf: 'DRF' }
const MEMORY_RANGE = `1 to ${EXAMPLE_TASK_LIMITS.mem_gb} GB`
const LEGEND = [
  `Within each block, the tasks grow from ${MEMORY_RANGE}. Select a cell to see its cluster.`,
  `Blocks: 1 to ${EXAMPLE_TASK_LIMITS.cpus} CPUs. Cells in a block: ${MEMORY_RANGE}.`,
]
const SIDE = EXAMPLE_TASK_SIZES.length
const PAIR_COUNT = SIDE * SIDE
/** The gap between the sizes with different numbers of CPUs, in cells. */
const GROUP_GAP = 0.4
const SIDE_IN_CELLS = SIDE + (EXAMPLE_TASK_LIMITS.cpus - 1) * GROUP_GAP

type Sizes = Pick<MesosDesignUrlState, 'hadoop' | 'pregel'>

/** Draws one square for each allocation rule, with a cell for each pair of task sizes, and the selected pair's result. */
export function buildFairnessMapFigure(sizes: Sizes): MesosDesignFigure {
  return {
    sentence: `Each cell is one of ${PAIR_COUNT} pairs of task sizes. It is red if *a framework runs fewer tasks* than in a fixed half.`,
    draw: (size, onSelect) => <FairnessMaps {...{ size, sizes, onSelect }} />,
    panels: [<FairnessMaps key="maps" size={DESIGN_PANEL_SIZE} sizes={sizes} />],
    table: {
      titles: ['Rule', `Unfair pairs of ${PAIR_COUNT}`, 'Loser with the selected sizes'],
      rows: EXAMPLE_ALLOCATION_RULES.map((rule) => [
        ALLOCATION_RULE_LABELS[rule],
        listUnfairPairs(rule).length,
        fillClusterByRule(rule, [sizes.hadoop, sizes.pregel]).loser ?? 'None',
      ]),
    },
  }
}

interface FairnessMapsProps {
  size: ElementSize
  sizes: Sizes
  onSelect?: ((sizes: Sizes) => void) | undefined
}

function FairnessMaps({ size: { width, height }, sizes: { hadoop, pregel }, onSelect }: FairnessMapsProps) {
  const isWide = width > 600
  const [gap, titleSize, textSize, barPitch] = isWide ? [32, 18, 15, 18] : [10, 14, 13, 14]
  const axisSpace = isWide ? 36 : 16
  const [above, below] = [2.9 * titleSize, axisSpace + 2 * barPitch + 4.4 * textSize]
  const count = EXAMPLE_ALLOCATION_RULES.length
  const side = clamp(height - above - below, 90, (width - axisSpace - (count - 1) * gap) / count)
  const cell = side / SIDE_IN_CELLS
  const offsetOf = (index: number) => (index + Math.floor(index / EXAMPLE_TASK_LIMITS.mem_gb) * GROUP_GAP) * cell
  const square = cell - (isWide ? 2 : 1)
  // The smallest sizes are at the bottom left, as in a chart.
  const pathOf = (pairs: readonly (readonly number[])[]) =>
    pairs.map(([x = 0, y = 0]) => `M${offsetOf(x)} ${side - offsetOf(y)}h${square}v${-square}h${-square}z`).join('')
  const sizeAt = (fraction: number) => EXAMPLE_TASK_SIZES.findLast((_, i) => offsetOf(i) <= fraction * side)
  const selected = [hadoop, pregel].map((task) => EXAMPLE_TASK_SIZES.findIndex((one) => resourcesEqual(one, task)))
  const pitch = Math.min(side + 2 * gap, (width - axisSpace - side) / (count - 1))
  const left = (width + axisSpace - side - (count - 1) * pitch) / 2
  const verdictY = side + axisSpace + 2 * barPitch + 1.7 * textSize
  const toneOf = (isUnfair: boolean) => ({ size: textSize, weight: 600, tone: isUnfair ? 'failed' : 'strong' }) as const
  const hasUnits = cell * EXAMPLE_TASK_LIMITS.mem_gb > estimateTextWidth('3 CPUs', 13)
  // The labels of an axis start at the origin and lie below it, or above it if `direction` is -1.
  const drawAxis = (name: string, direction: number) => (
    <>
      {range(isWide ? EXAMPLE_TASK_LIMITS.cpus : 0).map((i) => (
        <FigureText
          key={i}
          x={offsetOf(i * EXAMPLE_TASK_LIMITS.mem_gb) + (cell * EXAMPLE_TASK_LIMITS.mem_gb) / 2}
          y={direction * 10}
          text={hasUnits ? formatCount(i + 1, 'CPU') : i + 1}
          size={13}
          anchor="middle"
        />
      ))}
      <FigureText
        x={side / 2}
        y={direction * (axisSpace - 8)}
        text={`${name}’s task →`}
        size={13}
        weight={600}
        anchor="middle"
      />
    </>
  )
  return (
    <g transform={`translate(0 ${above + (isWide ? Math.max(0, height - above - below - side) / 2 : 0)})`}>
      {EXAMPLE_ALLOCATION_RULES.map((rule, i) => {
        const unfair = listUnfairPairs(rule)
        const { frameworks, loser, isUnfair } = fillClusterByRule(rule, [hadoop, pregel])
        return (
          <g key={rule} transform={`translate(${left + i * pitch} 0)`} data-rule={rule}>
            <path d={pathOf(cross(range(SIDE), range(SIDE)))} fill="var(--line)" />
            <path d={pathOf(unfair)} fill="var(--fail)" />
            <path d={pathOf([selected])} fill="none" stroke="var(--ink)" strokeWidth={isWide ? 3 : 2} />
            {/* biome-ignore lint/a11y/noStaticElementInteractions: keyboard users select a cell with the size steppers */}
            <rect
              className={styles.mapCells}
              width={side}
              height={side}
              fill="transparent"
              onClick={({ currentTarget, clientX, clientY }) => {
                const box = currentTarget.getBoundingClientRect()
                onSelect?.({
                  hadoop: sizeAt((clientX - box.left) / box.width) ?? hadoop,
                  pregel: sizeAt((box.bottom - clientY) / box.height) ?? pregel,
                })
              }}
            />
            {EXAMPLE_RESOURCE_KINDS.map((kind, row) => (
              <AllocatedResourceBar
                key={kind}
                {...{ kind, frameworks }}
                box={{ x: 0, y: side + axisSpace + 12 + row * barPitch, width: side, height: barPitch - 3 }}
                marksHalf
              />
            ))}
            <g transform={`translate(0 ${side})`}>
              {drawAxis('Hadoop', 1)}
              {i === 0 && <g transform="rotate(-90)">{drawAxis('Pregel', -1)}</g>}
            </g>
            <FigureText
              {...MESOS_TITLE}
              x={0}
              y={-2.1 * titleSize}
              text={ALLOCATION_RULE_LABELS[rule]}
              size={titleSize}
            />
            <FigureText
              x={0}
              y={-0.8 * titleSize}
              text={unfair.length > 0 ? `${unfair.length} unfair pairs` : '✓ No unfair pair'}
              {...toneOf(unfair.length > 0)}
            />
            <FigureText
              x={0}
              y={verdictY}
              text={loser ? `✕ ${loser} loses` : '✓ Neither loses'}
              {...toneOf(isUnfair)}
            />
          </g>
        )
      })}
      <FigureText
        x={width / 2}
        y={verdictY + 1.8 * textSize}
        text={LEGEND}
        width={width + 12}
        size={textSize}
        anchor="middle"
      />
    </g>
  )
}
