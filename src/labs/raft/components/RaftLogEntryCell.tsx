import { formatRaftCommand } from '../../../protocols/raft/labels.ts'
import type { RaftLogEntry } from '../../../protocols/raft/state.ts'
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
  x,
  y,
  width,
  height,
}: PixelRect & { entry: RaftLogEntry; is: 'committed' | 'open' | 'deleted'; isNew?: boolean }) {
  const whole = formatRaftCommand(command)
  const band = 11 + 8 * String(term).length
  const isBeside = width >= 66
  const isUnder = !isBeside && width >= 38 && height >= 32
  const commandWidth = isBeside ? width - band - 2 : width
  const short =
    command.do === 'configure' ? (command.old ? 'joint' : 'new') : truncateTextToWidth(whole, commandWidth, 13)
  const label = estimateTextWidth(whole, 13) <= commandWidth ? whole : short
  const rx = Math.min(5, width / 5)
  return (
    <g
      className={styles.entry}
      transform={`translate(${formatSvgPoint({ x, y })})`}
      data-entry={is}
      data-hue={term % 6}
      data-new={isNew || undefined}
    >
      <title>{`term ${term}: ${whole}${command.do === 'configure' ? `, ${formatRaftMembers(command)}` : ''}`}</title>
      <rect className={styles.tint} width={is === 'open' && isBeside ? band : width} height={height} rx={rx} />
      <rect className={styles.edge} width={width} height={height} rx={rx} />
      <text className={styles.term} x={(isBeside ? band : width) / 2} y={height / 2 + (isUnder ? -3 : 4.5)}>
        {term}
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
