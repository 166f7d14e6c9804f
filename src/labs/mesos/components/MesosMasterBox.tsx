import { memo } from 'react'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect, Point } from '../../../scene/graphics/geometry.ts'
import { useView } from '../../../store/view.ts'
import type { FrameworkShareRow, MesosShapes } from '../layout/shapes.ts'
import type { MesosStageLayout } from '../layout/stageLayout.ts'
import { getFrameworkFill } from '../model/frameworkStyle.ts'
import styles from './MesosFigure.module.css'
import { MesosNodeFrame } from './MesosNodeFrame.tsx'

export interface MesosFigureProps {
  shapes: MesosShapes
  layout: MesosStageLayout
}

/** Draws the master with its allocation module: each framework's share, and which framework has the open offer. */
export const MesosMasterBox = memo(function MasterBox({ shapes, layout }: MesosFigureProps) {
  const { master: box, zoom, narrow } = layout
  const { name, status } = shapes.master
  const pad = (narrow ? 10 : 18) * zoom
  const head = box.y + (narrow ? 17 : 24) * zoom
  const step = (box.height - (narrow ? 32 : 46) * zoom) / Math.max(1, layout.rows)
  const title = `M${name.slice(1)}`
  const captionWidth = box.width - 2 * pad - estimateTextWidth(title, 14.5 * zoom)
  const isShortCaptionShown =
    shapes.moreRows === 0 && estimateTextWidth(shapes.shortScheduling, 13.5 * zoom) < captionWidth
  // The lectures do not introduce the term "dominant share", so presenter mode says "fair sharing" instead.
  const presenting = useView((view) => view.presenting)
  const scheduling = presenting && shapes.isFairSharing ? 'Allocation module: fair sharing' : shapes.scheduling
  const caption = box.width > 330 * zoom ? scheduling : isShortCaptionShown && shapes.shortScheduling
  return (
    <g className={styles.box} data-node={name} data-standing={status}>
      <MesosNodeFrame {...shapes.master} box={box} zoom={zoom} />
      <text className={styles.title} x={box.x + pad} y={head} dy="0.34em" fontSize={(narrow ? 14.5 : 16) * zoom}>
        {title}
      </text>
      {caption && (
        <text className={styles.kind} x={box.x + box.width - pad} y={head} dy="0.34em" fontSize={13.5 * zoom}>
          {caption}
        </text>
      )}
      {shapes.rows.map((row, i) => (
        <Share
          key={row.identity.name}
          row={row}
          x={box.x + pad}
          y={box.y + (narrow ? 28 : 42) * zoom + step * (i + 0.5)}
          width={box.width - 2 * pad}
          height={Math.min(step - 3, 28 * zoom)}
          zoom={zoom}
        />
      ))}
      {shapes.rows.length === 0 && (
        <text className={styles.text} x={box.x + pad} y={head + 30 * zoom} dy="0.34em" fontSize={14.5 * zoom}>
          No frameworks have registered.
        </text>
      )}
      {shapes.moreRows > 0 && (
        <text className={styles.text} x={box.x + pad + 62 * zoom} y={head} dy="0.34em" fontSize={13 * zoom}>
          +{shapes.moreRows} more
        </text>
      )}
    </g>
  )
})

/** The width in pixels reserved for a row's percentage: `both` for "20% → 40%", and `one` for "40%" alone. */
const VALUE_WIDTH = { both: 112, one: 52 } as const
/** The minimum row width in pixels at which a changed share is shown together with its value before the step. */
const MIN_WIDTH_FOR_BOTH_VALUES = 300

interface ShareProps extends PixelRect {
  row: FrameworkShareRow
  zoom: number
}

/** Draws one framework's share. The framework with the open offer is outlined. */
function Share({ row, x, y, width, height, zoom }: ShareProps) {
  const { identity, share, picked } = row
  const text = Math.max(13, 15 * zoom)
  const names = Math.min(100 * zoom, width * 0.36)
  const showsOldValue = width >= MIN_WIDTH_FOR_BOTH_VALUES * zoom
  const track = {
    x: x + names + 10 * zoom,
    y: y - 6.5 * zoom,
    width: width - names - VALUE_WIDTH[showsOldValue ? 'both' : 'one'] * zoom,
    height: 13 * zoom,
    rx: 2,
  }
  const fill = getFrameworkFill(identity)
  return (
    <g className={picked ? styles.picked : ''} data-share={identity.name} data-picked={picked}>
      {picked && (
        <rect
          className={styles.outline}
          x={x - 8 * zoom}
          y={y - height / 2}
          width={width + 16 * zoom}
          height={height}
          rx={5 * zoom}
        />
      )}
      <rect className={styles.swatch} x={x} y={track.y} width={13 * zoom} height={13 * zoom} rx={3} fill={fill} />
      <text className={styles.name} x={x + 20 * zoom} y={y} dy="0.34em" fontSize={text}>
        {truncateTextToWidth(identity.name, names - 16 * zoom, text)}
      </text>
      {track.width > 20 && (
        <>
          <rect className={styles.track} {...track} />
          <rect {...track} width={track.width * share} fill={fill} />
        </>
      )}
      <ShareValue {...row} x={x + width} y={y} size={text} showsOldValue={showsOldValue} />
    </g>
  )
}

interface ShareValueProps extends Point, Pick<FrameworkShareRow, 'words' | 'before'> {
  size: number
  showsOldValue: boolean
}

/**
 * Draws a framework's share at the end of its row. If the step changed the share, it is highlighted and shown after its
 * old value: "20% → 40%".
 */
function ShareValue({ x, y, words, before, size, showsOldValue }: ShareValueProps) {
  const width = estimateTextWidth(words, size) + 8
  return (
    <g data-changed={before !== undefined}>
      {before !== undefined && (
        <>
          <rect
            className={styles.highlighter}
            x={x - width + 3}
            y={y - size * 0.72}
            width={width}
            height={size * 1.44}
          />
          <path className={styles.highlighterEdge} d={`M${x - width + 3} ${y + size * 0.72}h${width}`} />
          {showsOldValue && (
            <g fontSize={size}>
              <text className={styles.before} x={x - width - size * 1.25} y={y} dy="0.34em">
                {before}
              </text>
              <text className={styles.becomes} x={x - width - size * 0.15} y={y} dy="0.34em">
                →
              </text>
            </g>
          )}
        </>
      )}
      <text className={styles.figureText} x={x} y={y} dy="0.34em" fontSize={size}>
        {words}
      </text>
    </g>
  )
}
