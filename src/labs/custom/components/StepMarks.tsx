import { curveToSvgPath, rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintLine, TONES } from '../../../scene/graphics/tones.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import type { CustomProtocolScene } from '../scene.ts'
import { CrashCross, FieldValueText } from './cardParts.tsx'

const PLAIN_FIELD = { oldValue: undefined, isDurable: false, isWorded: true } as const

/** Draws the outlined sets of nodes, and the messages that have caused the step. */
export function StepMarks({ marks: { outlines, setLabel, arrivals }, colors }: CustomProtocolScene) {
  return (
    <>
      {outlines.map((rect, i) => (
        <rect key={i} {...rect} rx={16} {...paintLine('strong', 1.75)} fill={TONES.background.tint} data-outline />
      ))}
      {setLabel && <SmallFigureText {...setLabel} anchor="middle" tone="strong" weight={600} />}
      {arrivals.map(({ id, path, isLost }) =>
        isLost ? (
          <g key={id}>
            <path d={curveToSvgPath(path)} {...paintLine('failed', 1.5)} strokeDasharray="6 5" />
            <CrashCross at={path.to} reach={6} />
          </g>
        ) : (
          <FigureArrow key={id} path={path} width={1.5} />
        ),
      )}
      {arrivals.map(
        ({ id, label, field, bubble, isLost }) =>
          bubble && (
            <g key={id} data-arrival>
              <rect {...bubble} rx={12} {...paintLine(isLost ? 'failed' : 'plain', 1.5)} fill={TONES.strong.tint} />
              <SmallFigureText
                x={rectCenter(bubble).x}
                y={bubble.y + 12}
                text={label}
                anchor="middle"
                font="code"
                tone={isLost ? 'failed' : 'strong'}
                weight={600}
              />
              {field && (
                <>
                  <SmallFigureText x={bubble.x + 11} y={bubble.y + 32} text={field.name} />
                  <FieldValueText
                    field={{ ...PLAIN_FIELD, ...field, isLost }}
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
