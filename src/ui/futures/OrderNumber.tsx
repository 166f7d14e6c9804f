import styles from './OrderNumber.module.css'

/** Radius of the number of a message, before zoom. */
export const NUMBER_RADIUS = 11

/** When a message arrives in the order that is pointed at, as a number beside it in a drawing. */
export function OrderNumber({ x, y = 0, number, zoom = 1 }: { x: number; y?: number; number: number; zoom?: number }) {
  return (
    <g className={styles.number} transform={`translate(${x.toFixed(1)} ${y.toFixed(1)})`} data-arrives={number}>
      <circle r={NUMBER_RADIUS * zoom} />
      <text fontSize={15 * zoom} dy="0.35em">
        {number}
      </text>
    </g>
  )
}
