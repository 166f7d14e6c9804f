import { createCrossMarkSvgPath, curveToSvgPath, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { CustomStepMarks } from '../layout/stepMarks.ts'
import type { ValueColors } from '../model/valueColors.ts'
import { FieldValueText } from './cardParts.tsx'
import styles from './figure.module.css'

const PLAIN_FIELD = { oldValue: undefined, isDurable: false, isLost: false, isWorded: true } as const

/** Draws the outlined sets of nodes, and the messages that have caused the step. */
export function StepMarks({
  marks: { outlines, setLabel, arrivals },
  colors,
}: {
  marks: CustomStepMarks
  colors: ValueColors
}) {
  return (
    <>
      {outlines.map((rect, i) => (
        <rect key={i} className={styles.outline} {...rect} rx={16} data-outline />
      ))}
      {setLabel && (
        <text className={styles.role} x={setLabel.x} y={setLabel.y + 4.5} textAnchor="middle" data-set-label>
          {setLabel.text}
        </text>
      )}
      {arrivals.map(({ id, path, isLost }) => (
        <g key={id} className={isLost ? styles.lost : undefined}>
          <path
            className={styles.arrival}
            d={curveToSvgPath(path)}
            markerEnd={isLost ? undefined : 'url(#head-route)'}
          />
          {isLost && <path className={styles.cross} d={createCrossMarkSvgPath(path.to, 6)} />}
        </g>
      ))}
      {arrivals.map(
        ({ id, label, field, bubble, isLost }) =>
          bubble && (
            <g key={id} className={`${styles.bubble} ${isLost ? styles.lost : ''}`} data-arrival>
              <rect {...bubble} rx={12} />
              <text
                className={`${styles.value} ${styles.code}`}
                x={rectCenter(bubble).x}
                y={bubble.y + 16.5}
                textAnchor="middle"
              >
                {label}
              </text>
              {field && (
                <>
                  <text x={bubble.x + 11} y={bubble.y + 36.5}>
                    {field.name}
                  </text>
                  <FieldValueText
                    field={{ ...PLAIN_FIELD, ...field }}
                    line={{ text: field.value }}
                    colors={colors}
                    x={bubble.x + bubble.width - 11}
                    y={bubble.y + 32}
                  />
                </>
              )}
            </g>
          ),
      )}
    </>
  )
}
