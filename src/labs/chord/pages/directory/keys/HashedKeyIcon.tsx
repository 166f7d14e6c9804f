import { paintLine, TONES } from '../../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../../ui/marks/FigureText.tsx'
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
    <g className={styles.key} data-key={id} data-moved={moved}>
      <rect
        x={-reach}
        y={-reach}
        width={reach + right}
        height={2 * reach}
        rx={4}
        fill={moved ? TONES.changed.tint : 'transparent'}
        {...(selected && { stroke: TONES.strong.line, strokeWidth: 2 })}
      />
      {moved && <path {...paintLine('changed', 2)} d={`M${-reach} ${reach}H${right}`} />}
      <path fill={TONES.key.line} d={`M0 ${-half}l${half} ${half}l${-half} ${half}l${-half} ${-half}z`} />
      {font > 0 && (
        <FigureText
          x={half + font * 0.25}
          y={0}
          text={id}
          size={font}
          weight={moved || selected ? 650 : 500}
          tone={selected ? 'strong' : moved ? 'changed' : 'plain'}
        />
      )}
      <title>{`Key ${id}`}</title>
    </g>
  )
}
