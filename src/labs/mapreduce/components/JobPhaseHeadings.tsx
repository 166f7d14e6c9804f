import { columnHeadingFontSize } from '../layout/columnHeadings.ts'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import styles from './JobPhaseHeadings.module.css'

/** The phases as column headings. The current phase is highlighted. */
export function JobPhaseHeadings({ layout, titles }: JobFigureAtStep) {
  const { y, height } = layout.headings
  const tip = height / 4
  return (
    <g fontSize={columnHeadingFontSize(layout)}>
      {titles.map(({ name, x, width, band, tense }, i) => {
        // A narrow stage shows only some of the columns.
        if (x < 0 || x + width > layout.size.width) return null
        const end = i === titles.length - 1 ? `h${tip}v${height}` : `l${tip} ${height / 2}l${-tip} ${height / 2}`
        const notch = i === 0 ? '' : `l${tip} ${-height / 2}`
        return (
          <g key={name} className={`${styles.title} ${styles[tense]}`} data-phase={tense}>
            <path d={`M${band.x} ${y}h${band.width - tip}${end}H${band.x}${notch}z`} />
            <text x={x + width / 2} y={layout.titleY}>
              {name}
            </text>
          </g>
        )
      })}
    </g>
  )
}
