import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { paintLine, TONES } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import { describeDataFlowOfJob, formatChainedJobTitle } from '../text/chainText.ts'
import { JOB_TITLE_TEXT } from './boxes/boxParts.tsx'

/** A progress bar with one segment per job of the chain, and the title of the job that the figure shows. */
export function JobChainProgressBar({ layout: { chainRow, space }, viewModel: { chain, job } }: JobFigureAtStep) {
  if (chainRow === undefined) return null
  const position = job?.chain?.job ?? 1
  const pitch = Math.min(22, space.width / 4 / chain.length)
  const [x, y] = [pitch * chain.length + 8, chainRow.y + chainRow.height / 2]
  const width = 0.9 * (space.width - x)
  const title = truncateTextToWidth(formatChainedJobTitle(chain, position), width, JOB_TITLE_TEXT.size)
  const indent = estimateTextWidth(title, JOB_TITLE_TEXT.size) + 12
  return (
    <g data-chain-position={position}>
      {chain.map(({ job: segment, status }) => {
        const tone = status === 'failed' ? 'failed' : segment === position ? 'strong' : 'muted'
        const paint = tone === 'muted' && status === 'waiting' ? paintLine(tone) : { fill: TONES[tone].line }
        return (
          <rect key={segment} {...paint} x={(segment - 1) * pitch} y={y - 4} width={pitch * 0.8} height={8} rx={2} />
        )
      })}
      <FigureText x={x} y={y} {...JOB_TITLE_TEXT} text={title} />
      <FigureText x={x + indent} y={y} width={width - indent} text={[describeDataFlowOfJob(position, chain.length)]} />
    </g>
  )
}
