import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { ORIGIN_POINT, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import type { HandoffHintShape } from '../layout/hintShapes.ts'
import type { QuorumReplicaShape } from '../layout/quorumShapes.ts'
import { MAX_VALUE_WIDTH_IN_REPLICA_RADII } from '../layout/replicaShapes.ts'
import styles from './QuorumFigure.module.css'

/** Draws a replica: a circle with its value, its name and its status label. */
export function QuorumReplica({ replica, zoom }: { replica: QuorumReplicaShape; zoom: number }) {
  const { name, at, radius, look, word, active, selected, before, lines, hint, note, statusPosition } = replica
  const isLarge = radius >= 26 * zoom
  const minFontSize = Math.max(13, 13 * zoom)
  // A long value uses a smaller font, so that it fits in the circle.
  const size = Math.max(
    minFontSize,
    Math.min(
      22 * zoom,
      radius * 0.55,
      (MAX_VALUE_WIDTH_IN_REPLICA_RADII * radius) / estimateTextWidth(replica.value, 1),
    ),
  )
  const labelSize = isLarge ? Math.max(14, 16 * zoom) : minFontSize
  const isTiny = radius < 11
  const valueY = before !== undefined && isLarge ? 0.34 * size : 0
  const wordTone = replica.missed || note?.differs ? styles.missed : undefined
  const noteAt = radius + labelSize * 1.25 + (statusPosition === 'under' && word ? 34 : 19) * zoom
  return (
    <g
      className={`${styles.replica} ${styles[look]}`}
      transform={`translate(${at.x} ${at.y})`}
      data-node={name}
      data-look={look}
      data-value={lines.join(' | ')}
      data-hint={hint?.text}
      data-note={note?.text}
    >
      <title>{replica.title}</title>
      <circle className={styles.target} r={Math.max(radius + 4, 13)} />
      <circle className={styles.disc} r={radius} strokeWidth={(active || selected ? 2.5 : 1.75) * zoom} />
      {selected && <circle className={styles.halo} r={radius + 4.5 * zoom} strokeWidth={2.5 * zoom} />}
      {replica.rings.map((ring) => (
        <circle key={ring} className={styles[ring]} r={radius + (ring === 'write' ? 3 : 6)} strokeWidth={2} />
      ))}
      {look === 'down' && <DownSymbol radius={radius} zoom={zoom} />}
      {(look === 'nil' || look === 'value') && !isTiny && (
        <>
          {lines.length > 1 && <Siblings replica={replica} zoom={zoom} />}
          {before !== undefined && (
            <Highlight
              y={valueY}
              width={estimateTextWidth(replica.value, size) + 12 * zoom}
              height={size * 1.35}
              zoom={zoom}
            />
          )}
          {before !== undefined && isLarge && (
            <text
              className={styles.before}
              data-value-is="old"
              y={-radius * 0.36}
              fontSize={Math.max(minFontSize, size * 0.68)}
              dy="0.34em"
            >
              {before}
            </text>
          )}
          {lines.length === 1 && (
            <text
              className={styles.copy}
              data-value-is={before === undefined ? undefined : 'new'}
              y={valueY}
              fontSize={size}
              dy="0.35em"
            >
              {replica.value}
            </text>
          )}
        </>
      )}
      <text className={styles.name} y={radius + labelSize * (isLarge ? 1.25 : 1.35)} fontSize={labelSize}>
        <tspan className={styles.bold}>{replica.label}</tspan>
        {statusPosition !== 'none' && word && (
          <tspan
            className={wordTone}
            {...(statusPosition === 'beside' ? { dx: '0.35em' } : { x: 0, dy: '1.1em', fontSize: minFontSize })}
          >
            {word}
          </tspan>
        )}
      </text>
      {note && (
        <text
          className={`${styles.note} ${note.leads ? styles.leads : ''} ${note.differs ? styles.missed : ''}`}
          y={noteAt}
          fontSize={minFontSize}
        >
          {note.text}
        </text>
      )}
      {hint && (
        <HintTicket hint={hint} zoom={zoom} y={look === 'other' ? -radius - 24 * zoom : radius + labelSize * 2.75} />
      )}
      {replica.refuses && (
        <text className={styles.refuses} y={-radius * 0.62} fontSize={minFontSize} dy="0.34em">
          {isLarge ? 'refuses' : '!'}
        </text>
      )}
    </g>
  )
}

/** Draws concurrent versions one below the other, separated by a line. */
function Siblings({ replica: { lines, radius, changed }, zoom }: { replica: QuorumReplicaShape; zoom: number }) {
  const longest = Math.max(...lines.map((line) => line.length))
  const size = Math.max(zoom > 1 ? 13 * zoom : 11, Math.min(17 * zoom, radius * 0.42, (2.5 * radius) / longest))

  return (
    <>
      {changed && <Highlight y={0} width={longest * size * 0.62 + 10 * zoom} height={2.5 * size} zoom={zoom} />}
      <path className={styles.between} d={`M${-radius * 0.5} 0h${radius}`} strokeWidth={1.25 * zoom} />
      {lines.map((line, i) => (
        <text key={line} className={styles.copy} y={(i - 0.5) * 1.2 * size} fontSize={size} dy="0.35em">
          {line}
        </text>
      ))}
    </>
  )
}

/**
 * Draws a label, shaped like a ticket, that lists a node's hints. A hint is a write that the node stores for an
 * unreachable replica.
 */
function HintTicket({ hint, zoom, y }: { hint: HandoffHintShape; zoom: number; y: number }) {
  const [half, height, notch] = [hint.width / 2, 22 * zoom, 4 * zoom]
  const side = height / 2 - notch
  return (
    <g transform={`translate(0 ${y})`} className={styles.ticket}>
      <path
        strokeWidth={1.5 * zoom}
        d={`M${-half} ${-height / 2}H${half}v${side}a${notch} ${notch} 0 0 0 0 ${2 * notch}v${side}H${-half}v${-side}a${notch} ${notch} 0 0 0 0 ${-2 * notch}z`}
      />
      <text fontSize={Math.max(13, 13 * zoom)} dy="0.35em">
        {hint.text}
      </text>
    </g>
  )
}

/** Draws the highlight behind a value that has just changed. */
function Highlight({ y, width, height, zoom }: ElementSize & { y: number; zoom: number }) {
  return (
    <g className={styles.highlight}>
      <rect {...rectCenteredAt({ x: 0, y }, width, height)} rx={3 * zoom} />
      <path d={`M${-width / 2} ${y + height / 2}h${width}`} strokeWidth={2 * zoom} />
    </g>
  )
}

function DownSymbol({ radius, zoom }: { radius: number; zoom: number }) {
  const half = Math.min(19 * zoom, radius * 0.55)
  const arm = half * 0.36
  return (
    <>
      {radius > 18 && (
        <rect className={styles.downBox} {...rectCenteredAt(ORIGIN_POINT, 2 * half, 1.5 * half)} rx={3 * zoom} />
      )}
      <path
        className={styles.cross}
        strokeWidth={2.25 * zoom}
        d={`M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`}
      />
    </>
  )
}
