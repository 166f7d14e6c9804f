import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import { describeDataFlowOfJob, formatChainedJobTitle } from '../text/chainText.ts'
import styles from './JobChainProgressBar.module.css'
import ink from './textStyles.module.css'

/** A progress bar with one segment per job of the chain, and the title of the job that the figure shows. */
export function JobChainProgressBar({ layout, viewModel }: JobFigureAtStep) {
  const { chain, job } = viewModel
  const { chainRow, margin, right, zoom } = layout
  if (chainRow === undefined) return null
  const position = job?.chain?.job ?? 1
  const fontSize = 14 * Math.max(1, zoom)
  const pitch = Math.min(22 * zoom, (right - margin) / 4 / chain.length)
  const middle = chainRow.y + chainRow.height / 2
  const textX = margin + pitch * chain.length + 8 * zoom
  const title = truncateTextToWidth(formatChainedJobTitle(chain, position), (right - textX) * 0.9, fontSize)
  const flow = describeDataFlowOfJob(position, chain.length)
  const hasFlow = 1.1 * estimateTextWidth(title + flow, fontSize) <= right - textX
  return (
    <g data-chain-position={position}>
      {chain.map(({ job: segment, status }) => (
        <rect
          key={segment}
          className={status === 'failed' ? styles.failed : segment === position ? styles.current : styles[status]}
          x={margin + (segment - 1) * pitch}
          y={middle - 4 * zoom}
          width={pitch * 0.8}
          height={8 * zoom}
          rx={2}
        />
      ))}
      <text x={textX} y={middle + fontSize * 0.35} fontSize={fontSize}>
        <tspan className={ink.strong}>{title}</tspan>
        {hasFlow && (
          <tspan className={ink.plain} dx={12 * zoom}>
            {flow}
          </tspan>
        )}
      </text>
    </g>
  )
}
