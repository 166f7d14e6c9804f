import { range } from 'd3-array'
import type { ReactNode } from 'react'
import type { QuorumSizesAndLostDisks } from '../../../experiments/quorum/quorumPair.ts'
import { bitMaskToIndices, listSubsetsAsBitMasks } from '../../../protocols/quorum/combinatorics.ts'
import { clamp, createCrossMarkSvgPath } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, TONES, type Tone } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import type { QuorumTradeoffs } from './tradeoffs.ts'

const WIDTH = 130
const ROW_HEIGHT = 24
const MIDDLE = ROW_HEIGHT / 2
/** With more replicas, or more read quorums, a bar shows their share. */
const MAX_DRAWN = { replicas: 7, readQuorums: 5 } as const

/** The answer beside a pictogram has the same information, so screen readers skip the pictogram. */
function Pictogram({ height = ROW_HEIGHT, children }: { height?: number; children: ReactNode }) {
  return (
    <svg width={WIDTH} height={height} aria-hidden="true" data-aside>
      {children}
    </svg>
  )
}

/** A bar that is filled from the left. A tiny share stays visible. */
function ShareBar({ share, tone, x = 0, width = WIDTH }: { share: number; tone: Tone; x?: number; width?: number }) {
  const bar = { x, y: MIDDLE - 5, height: 10, rx: 2 }
  return (
    <>
      <rect {...bar} width={width} {...paintShape('faint', 1)} />
      {share > 0 && <rect {...bar} width={Math.max(2, share * width)} fill={TONES[tone].line} />}
    </>
  )
}

const paintDot = (isFilled: boolean, tone: Tone) => (isFilled ? { fill: TONES[tone].line } : paintShape('muted', 1))

const centerOfSlot = (index: number, slots: number) => ((index + 0.5) * WIDTH) / slots
const dotRadius = (slots: number) => Math.min(7, (0.38 * WIDTH) / slots)

/** Draws every possible read quorum. A filled dot is a replica with the new value. */
export function ReadQuorumsPictogram({
  system: { n, w, r, lost },
  tradeoffs: { readQuorums, staleChance },
}: {
  system: QuorumSizesAndLostDisks
  tradeoffs: QuorumTradeoffs
}) {
  if (n > MAX_DRAWN.replicas || readQuorums.all > MAX_DRAWN.readQuorums)
    return (
      <Pictogram>
        <ShareBar share={staleChance} tone="failed" />
      </Pictogram>
    )
  const hasNewValue = (replica: number) => replica < w - lost
  const columns = Math.ceil(Math.sqrt(r))
  const rows = Math.ceil(r / columns)
  const pitch = Math.min(9, 19 / columns)
  return (
    <Pictogram>
      {listSubsetsAsBitMasks(n, r)
        .map(bitMaskToIndices)
        .map((members, i) => (
          <g key={i} transform={`translate(${centerOfSlot(i, readQuorums.all)} ${MIDDLE})`}>
            <rect
              x={-11.5}
              y={-11.5}
              width={23}
              height={23}
              rx={6}
              {...paintShape(members.some(hasNewValue) ? 'message' : 'failed', 1)}
            />
            {members.map((replica, k) => (
              <circle
                key={replica}
                cx={((k % columns) - (columns - 1) / 2) * pitch}
                cy={(Math.floor(k / columns) - (rows - 1) / 2) * pitch}
                r={0.36 * pitch}
                {...paintDot(hasNewValue(replica), 'key')}
              />
            ))}
          </g>
        ))}
    </Pictogram>
  )
}

interface QuorumPictogramProps {
  n: number
  /** W or R. */
  size: number
  tone: Tone
}

/** Draws the replicas that must be up as dots, and those that may be down as crosses. */
export function ToleratedFailuresPictogram({ n, size, tone }: QuorumPictogramProps) {
  return (
    <Pictogram>
      {n > MAX_DRAWN.replicas ? (
        <ShareBar share={size / n} tone={tone} />
      ) : (
        range(n).map((i) =>
          i < size ? (
            <circle key={i} cx={centerOfSlot(i, n)} cy={MIDDLE} r={dotRadius(n)} {...paintDot(true, tone)} />
          ) : (
            <path
              key={i}
              d={createCrossMarkSvgPath({ x: centerOfSlot(i, n), y: MIDDLE }, 4)}
              {...paintLine('muted', 1.75)}
            />
          ),
        )
      )}
    </Pictogram>
  )
}

/** Draws the replies in the order of their arrival. The large dot completes the quorum. */
export function AwaitedReplyPictogram({ n, size, tone }: QuorumPictogramProps) {
  const xOf = (reply: number) => clamp(centerOfSlot(reply, n), 7, WIDTH - 7)
  return (
    <Pictogram>
      <path d={`M0 ${MIDDLE}H${WIDTH}`} {...paintLine('faint', 1)} />
      <path d={`M0 ${MIDDLE}H${xOf(size - 1)}`} {...paintLine(tone, 3)} />
      {(n > MAX_DRAWN.replicas ? [size - 1] : range(n)).map((i) => (
        <circle key={i} cx={xOf(i)} cy={MIDDLE} r={i === size - 1 ? 7 : 3.5} {...paintDot(i < size, tone)} />
      ))}
    </Pictogram>
  )
}

/** Draws the partition that leaves the most replicas for the second side, and whether a write succeeds on each side. */
export function PartitionPictogram({ n, w }: { n: number; w: number }) {
  if (n === 1) return null
  const first = Math.min(w, n - 1)
  const gap = 12
  const pitch = (WIDTH - gap) / n
  const sides = [
    { count: first, x: 0, labelX: 0, anchor: 'start' },
    { count: n - first, x: first * pitch + gap, labelX: WIDTH, anchor: 'end' },
  ] as const
  return (
    <Pictogram height={ROW_HEIGHT + 18}>
      <path d={`M${first * pitch + gap / 2} 0v${ROW_HEIGHT}`} {...paintLine('failed', 2)} strokeDasharray="4 3" />
      {sides.map(({ count, x, labelX, anchor }) => {
        const quorum = count >= w ? w : 0
        return (
          <g key={anchor}>
            {n > MAX_DRAWN.replicas ? (
              <ShareBar x={x} width={count * pitch} share={quorum / count} tone="key" />
            ) : (
              range(count).map((i) => (
                <circle
                  key={i}
                  cx={x + (i + 0.5) * pitch}
                  cy={MIDDLE}
                  r={dotRadius(n)}
                  {...paintDot(i < quorum, 'key')}
                />
              ))
            )}
            <FigureText
              x={labelX}
              y={ROW_HEIGHT + 9}
              text={quorum > 0 ? 'write ok' : 'write fails'}
              size={13}
              tone="muted"
              anchor={anchor}
            />
          </g>
        )
      })}
    </Pictogram>
  )
}
