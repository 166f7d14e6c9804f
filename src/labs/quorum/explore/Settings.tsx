import { useId } from 'react'
import { ParameterSlider } from '../../../ui/Slider.tsx'
import box from '../panes/Verdict.module.css'
import { type Choice, SIZES, withSizes } from './choice.ts'
import { FIGURES, type Figure, type FigureId, type System } from './figures.ts'
import styles from './Settings.module.css'

/** The slider's values for N: every small N, and then a selection up to the maximum. */
const NS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 15, 20, 25, 30, 40, 50, 60, 80, SIZES.most] as const
const PS = [0, 0.0001, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5] as const

/** The sliders and the resulting value of each metric. The selected metric is shown in the table. */
export function Settings({ choice, onChange }: { choice: Choice; onChange(choice: Choice): void }) {
  const { n, w, r, lost, p } = choice
  const set = (sizes: Partial<System>) => onChange(withSizes(choice, sizes))
  return (
    <div className={styles.settings}>
      <section aria-label="Quorum sizes">
        <ParameterSlider
          letter="N"
          description="replicas"
          min={0}
          max={NS.length - 1}
          value={nearest(NS, n)}
          text={String(n)}
          onChange={(at) => set({ n: NS[at] ?? n })}
        />
        <ParameterSlider letter="W" description="write quorum" max={n} value={w} onChange={(to) => set({ w: to })} />
        <ParameterSlider letter="R" description="read quorum" max={n} value={r} onChange={(to) => set({ r: to })} />
        <ParameterSlider
          letter="k"
          description="lost disks"
          min={0}
          max={w}
          value={lost}
          onChange={(to) => set({ lost: to })}
        />
        <ParameterSlider
          letter="p"
          description="failure chance"
          min={0}
          max={PS.length - 1}
          value={nearest(PS, p)}
          text={String(p)}
          onChange={(at) => set({ p: PS[at] ?? p })}
        />
        <p className={`${box.verdict} ${w + r > n ? '' : box.apart}`} data-overlaps={w + r > n}>
          <b>
            {w} + {r} {w + r > n ? '>' : '≤'} {n}
          </b>
          <span>{w + r > n ? 'W + R > N: the quorums always overlap.' : 'W + R ≤ N: overlap is not guaranteed.'}</span>
        </p>
      </section>
      <fieldset className={styles.figures}>
        <legend>Metric to show in the table</legend>
        {FIGURES.map((figure) => (
          <FigureRow
            key={figure.id}
            figure={figure}
            system={choice}
            chosen={choice.figure === figure.id}
            onChoose={() => onChange({ ...choice, figure: figure.id satisfies FigureId })}
          />
        ))}
      </fieldset>
    </div>
  )
}

function FigureRow({
  figure,
  system,
  chosen,
  onChoose,
}: {
  figure: Figure
  system: System
  chosen: boolean
  onChoose(): void
}) {
  const id = useId()
  return (
    <label title={figure.meaning} data-figure={figure.id}>
      <input type="radio" name="figure" checked={chosen} onChange={onChoose} aria-describedby={id} />
      <span>{figure.name}</span>
      <output id={id}>{figure.text(figure.of(system))}</output>
    </label>
  )
}

function nearest(values: readonly number[], wanted: number): number {
  return values.reduce(
    (best, value, i) => (Math.abs(value - wanted) < Math.abs((values[best] ?? 0) - wanted) ? i : best),
    0,
  )
}
