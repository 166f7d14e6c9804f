import styles from './HashedKeyIcon.module.css'

interface HashedKeyIconProps {
  id: number
  /** Half the diamond's width, in pixels. */
  half: number
  /** The font size of the key's number, or 0 to hide the number. */
  font?: number
  moved: boolean
  selected: boolean
}

/**
 * Draws a key as a diamond, with its number beside it if there is space. The key is highlighted if this step moved it.
 */
export function HashedKeyIcon({ id, half, font = 0, moved, selected }: HashedKeyIconProps) {
  const reach = half + (font > 0 ? 4 : 2.5)
  const right = font > 0 ? half + font * 1.6 : reach
  return (
    <g
      className={`${styles.key} ${moved ? styles.moved : ''} ${selected ? styles.selected : ''}`}
      data-key={id}
      data-moved={moved}
    >
      <rect className={styles.ground} x={-reach} y={-reach} width={reach + right} height={2 * reach} rx={4} />
      {moved && <path className={styles.line} d={`M${-reach} ${reach}H${right}`} />}
      <path className={styles.diamond} d={`M0 ${-half}l${half} ${half}l${-half} ${half}l${-half} ${-half}z`} />
      {font > 0 && (
        <text x={half + font * 0.25} dy="0.36em" fontSize={font}>
          {id}
        </text>
      )}
      <title>{`Key ${id}`}</title>
    </g>
  )
}
