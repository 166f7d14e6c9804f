import { formatRaftCommand } from '../../../protocols/raft/labels.ts'
import type { RaftLogEntry } from '../../../protocols/raft/state.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { clamp, formatSvgPoint } from '../../../scene/graphics/geometry.ts'
import { paintLine, TONES, type Tone } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { formatRaftMembers } from '../model/text.ts'

/** The dark blue of category 1 and the purple of category 5 look alike, so consecutive terms never get both. */
const TERM_TONES = ['category1', 'category3', 'category5', 'category2', 'category4']

export const toneOfRaftTerm = (term: number) => TERM_TONES[term % TERM_TONES.length] as Tone

/** A committed entry is solid, and any other entry is pale. */
export const paintRaftEntry = (tone: Tone, isCommitted: boolean) => ({
  fill: TONES[tone][isCommitted ? 'ink' : 'tint'],
  stroke: TONES[tone].ink,
})

/** A smaller cell shows only the number of its term. */
export const hasSpaceToNameTerm = (width: number, height: number): boolean => width >= 52 && height >= 30

/** Shortens a write's key first, because the value tells two writes apart. A value that is too long is still cut. */
function shortenCommand(command: RaftLogEntry['command'], width: number, size: number): string {
  if (command.do === 'put') {
    const value = `=${command.value}`
    const key = truncateTextToWidth(command.key, width - estimateTextWidth(value, size), size)
    if (key !== '…' && estimateTextWidth(key + value, size) <= width) return key + value
    if (estimateTextWidth(value, size) <= width) return value
    if (estimateTextWidth(value.slice(1), size) <= width) return value.slice(1)
  }
  if (command.do === 'get' && width < 44) return 'get'
  return truncateTextToWidth(formatRaftCommand(command), width, size)
}

/** Draws one log entry with its term and, if there is space, its command. */
export function RaftLogEntryCell({
  entry: { term, command, serial },
  is,
  isNew = false,
  showsSerial = false,
  x,
  y,
  width,
  height,
}: PixelRect & {
  entry: RaftLogEntry
  is: 'committed' | 'open' | 'deleted'
  isNew?: boolean
  showsSerial?: boolean | undefined
}) {
  const whole = formatRaftCommand(command)
  const isTall = height >= 30
  const namesTerm = hasSpaceToNameTerm(width, height)
  const minWidth = isTall ? Math.min(34, command.do === 'get' ? 26 : estimateTextWidth(whole, 13) + 2) : 66
  // In a long log, the word "no-op" in every cell would hide the terms, which tell the entries apart.
  const hasCommand = width >= minWidth && (command.do !== 'noop' || namesTerm || !isTall)
  const request = showsSerial && isTall && serial && firstTextThatFits([`${serial.client} #${serial.seq}`], width, 13)
  const maxSize = height >= 44 && width >= 66 ? Math.min(19, width / 4.4) : 13
  // A long write gets a smaller font before it is cut off.
  const fittingSize = Math.floor((maxSize * (width - 4)) / estimateTextWidth(whole, maxSize))
  const size = command.do === 'put' ? clamp(fittingSize, 13, maxSize) : maxSize
  // A low cell has its term beside its command instead of below it.
  const indent = hasCommand && !isTall ? 22 : 0
  const abbreviation = command.do === 'configure' && (command.old ? 'joint' : 'new')
  const short = abbreviation || shortenCommand(command, width - indent, size)
  const label = estimateTextWidth(whole, size) <= width - indent ? whole : short
  const shift = hasCommand && isTall ? maxSize * 0.54 : 0
  const tone = is === 'deleted' ? 'failed' : toneOfRaftTerm(term)
  const isCommitted = is === 'committed'
  return (
    <g transform={`translate(${formatSvgPoint({ x, y })})`} textAnchor="middle" data-entry={is}>
      <title>{`term ${term}: ${whole}${command.do === 'configure' ? `, ${formatRaftMembers(command)}` : ''}`}</title>
      <rect
        width={width}
        height={height}
        rx={Math.min(7, width / 5)}
        {...paintRaftEntry(tone, isCommitted)}
        strokeWidth={is === 'open' ? 1.3 : 1}
        // A commit already shows in the fill.
        {...(isNew && !isCommitted && { stroke: TONES.changed.line, strokeWidth: 2.5 })}
      />
      <FigureText
        x={(indent || width) / 2}
        y={height / 2 + shift}
        text={request || (namesTerm ? `term ${term}` : term)}
        size={13}
        weight={600}
        tone={isCommitted ? 'inverse' : tone}
      />
      {hasCommand && (
        <FigureText
          x={(width + indent) / 2}
          y={height / 2 + 0.05 * size - shift}
          text={label}
          size={size}
          weight={650}
          tone={isCommitted ? 'inverse' : 'strong'}
        />
      )}
      {is === 'deleted' && <path d={`M0 ${height}L${width} 0`} {...paintLine('failed', 1.5)} opacity={0.45} />}
    </g>
  )
}
