import { formatResourceShare, RESOURCE_LABELS } from '../../../protocols/mesos/resources.ts'
import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { DominantShareTable, ResourceShare } from '../layout/shareTable.ts'
import { getFrameworkFill } from '../model/frameworkStyle.ts'
import styles from './MesosFigure.module.css'

/** The heights of the header and of a row, and the widths of the columns, in pixels before zoom. */
const SIZE = { header: 22, maxRow: 56, name: 60, dominant: 112, gap: 12 } as const

/** The table that explains DRF. Each row has a bar for each resource and ends with the framework's dominant share. */
export function DominantShareChart({ table, box, zoom }: { table: DominantShareTable; box: PixelRect; zoom: number }) {
  const { kinds, rows, isEqual } = table
  const rowHeight = Math.min(SIZE.maxRow * zoom, (box.height - SIZE.header * zoom) / rows.length)
  const top = box.y + box.height - rows.length * rowHeight
  const left = box.x + SIZE.name * zoom
  const right = box.x + box.width - SIZE.dominant * zoom
  const column = (right - left) / kinds.length
  const bracket = { x: right + 60 * zoom, y: top + rowHeight / 2, height: (rows.length - 1) * rowHeight }
  return (
    <g data-dominant-shares="" data-equal={isEqual} fontSize={13 * zoom}>
      {kinds.map((kind, i) => (
        <text key={kind} className={styles.text} x={left + i * column} y={top - 7 * zoom}>
          {RESOURCE_LABELS[kind].replace(/^./, (letter) => letter.toUpperCase())}
        </text>
      ))}
      <text className={styles.title} x={right} y={top - 7 * zoom} fontSize={14 * zoom}>
        Dominant share
      </text>
      {rows.map(({ identity, shares, dominant }, row) => {
        const y = top + row * rowHeight
        const middle = { y: y + rowHeight / 2, dy: '0.35em' }
        return (
          <g key={identity.name} data-dominant-share={identity.name}>
            <path className={styles.rule} d={`M${box.x} ${y}H${bracket.x - 6 * zoom}`} />
            <text className={styles.title} x={box.x} {...middle} fontSize={14 * zoom}>
              {truncateTextToWidth(identity.name, (SIZE.name - 4) * zoom, 14 * zoom)}
            </text>
            {shares.map((share, i) => (
              <ShareBar
                key={share.kind}
                share={share}
                fill={getFrameworkFill(identity)}
                box={{ x: left + i * column, y, width: column - SIZE.gap * zoom, height: rowHeight }}
                zoom={zoom}
              />
            ))}
            <text className={styles.title} x={right} {...middle} fontSize={21 * zoom}>
              {formatResourceShare(dominant)}
            </text>
          </g>
        )
      })}
      {isEqual && (
        <>
          <path
            className={styles.outline}
            d={`M${bracket.x} ${bracket.y}h${6 * zoom}v${bracket.height}h${-6 * zoom}`}
          />
          <text
            className={styles.title}
            x={bracket.x + 11 * zoom}
            y={bracket.y + bracket.height / 2}
            dy="0.35em"
            fontSize={15 * zoom}
          >
            equal
          </text>
        </>
      )}
    </g>
  )
}

function ShareBar({ share, fill, box, zoom }: { share: ResourceShare; fill: string; box: PixelRect; zoom: number }) {
  const { held, total, isDominant } = share
  const height = Math.min(14 * zoom, box.height - 22 * zoom)
  const track = { x: box.x, y: box.y + (box.height - height) / 2 + 8 * zoom, width: box.width, height, rx: 2 }
  const fraction = box.width >= 110 * zoom ? `${held} of ${total} = ` : ''
  return (
    <>
      <text className={isDominant ? styles.title : styles.text} x={box.x} y={track.y - 4 * zoom}>
        {`${fraction}${formatResourceShare(held / total)}`}
      </text>
      <rect className={styles.track} {...track} />
      <rect {...track} width={(box.width * held) / total} fill={fill} />
      {isDominant && <rect className={styles.border} {...track} />}
    </>
  )
}
