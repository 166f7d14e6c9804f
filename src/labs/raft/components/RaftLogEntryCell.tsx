import { formatRaftCommand } from '../../../protocols/raft/labels.ts'
import type { RaftLogEntry } from '../../../protocols/raft/state.ts'
import { getCategoryStyleForIndex } from '../../../scene/graphics/categoryStyle.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { formatSvgPoint } from '../../../scene/graphics/geometry.ts'
import { formatRaftMembers } from '../model/text.ts'
import styles from './figure.module.css'

/** Draws one log entry with its term and, if there is space, its command. */
export function RaftLogEntryCell({
  entry: { term, command },
  is,
  isNew = false,
  isCounted = false,
  x,
  y,
  width,
  height,
}: PixelRect & { entry: RaftLogEntry; is: 'committed' | 'open' | 'deleted'; isNew?: boolean; isCounted?: boolean }) {
  const whole = formatRaftCommand(command)
  const termLabel = width >= 110 ? `term ${term}` : String(term)
  const band = 12 + estimateTextWidth(termLabel, 13)
  const isBeside = width >= 66
  const isUnder = !isBeside && width >= (command.do === 'noop' ? 46 : 36) && height >= 32
  const commandWidth = isBeside ? width - band - 2 : width
  const short =
    command.do === 'configure' ? (command.old ? 'joint' : 'new') : truncateTextToWidth(whole, commandWidth, 13)
  const label = estimateTextWidth(whole, 13) <= commandWidth ? whole : short
  const hue = is === 'deleted' ? 'fail' : `cat-${getCategoryStyleForIndex(term + 3)}`
  const rx = Math.min(5, width / 5)
  return (
    <g
      className={styles.entry}
      transform={`translate(${formatSvgPoint({ x, y })})`}
      data-entry={is}
      color={`var(--${hue}-ink)`}
      data-new={isNew || undefined}
      data-in-majority={isCounted || undefined}
    >
      <title>{`term ${term}: ${whole}${command.do === 'configure' ? `, ${formatRaftMembers(command)}` : ''}`}</title>

      <rect className={styles.edge} fill={`var(--${hue}-tint)`} width={width} height={height} rx={rx} />
      <text className={styles.term} x={(isBeside ? band : width) / 2} y={height / 2 + (isUnder ? -3 : 4.5)}>
        {termLabel}
      </text>
      {(isBeside || isUnder) && (
        <text
          className={styles.strong}
          x={(width + (isBeside ? band - 2 : 0)) / 2}
          y={height / 2 + (isUnder ? 12 : 4.5)}
        >
          {label}
        </text>
      )}
      {is === 'deleted' && <path className={styles.strike} d={`M0 ${height}L${width} 0`} />}
    </g>
  )
}
