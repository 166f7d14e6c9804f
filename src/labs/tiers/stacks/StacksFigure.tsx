import { Equal, Layers2, Play, X } from 'lucide-react'
import { typedKeys } from '../../../ui/sheet/query.ts'
import { LAYERS, PARTS, type Part, STACKS } from './parts.ts'
import { cellsOf } from './plan.ts'
import { type Place, type Relation, relationOf } from './relations.ts'
import styles from './Stacks.module.css'
import { RELATIONS } from './words.ts'

/** Draws the stacks side by side, with matching layers at the same height. */
export function StacksFigure({ place, onChoose }: { place: Place; onChoose(part: Part): void }) {
  return (
    <div className={styles.stacks} data-flows>
      {typedKeys(STACKS).map((stack) => (
        <section key={stack} className={styles.stack} aria-label={STACKS[stack]} data-stack={stack}>
          <h2>
            {STACKS[stack]} {stack === 'bdas' && <small>Berkeley Data Analytics Stack</small>}
          </h2>
          {LAYERS.map((layer) => (
            <div key={layer} className={styles.layer} role="group" aria-label={layer}>
              {PARTS.filter((part) => part.stack === stack && part.layer === layer).map((part) => (
                <Box key={part.id} part={part} place={place} onChoose={() => onChoose(part)} />
              ))}
            </div>
          ))}
        </section>
      ))}
    </div>
  )
}

function Box({ part, place, onChoose }: { part: Part; place: Place; onChoose(): void }) {
  const { row, column, high, wide, columns } = cellsOf(part)
  const relation = relationOf(part, place)
  const told = [part.name, part.isThirdParty && 'third party', relation && RELATIONS[relation]]
  return (
    <button
      type="button"
      className={styles.box}
      style={{ gridArea: `${row + 1} / ${column + 1} / span ${high} / span ${wide}` }}
      aria-label={told.filter(Boolean).join(', ')}
      aria-pressed={part === place.part}
      data-relation={relation}
      data-third={part.isThirdParty}
      data-slim={high > 1 && columns > 5 && part.layer === 'processing'}
      onClick={onChoose}
    >
      <Mark relation={relation} />
      <span>{part.name}</span>
      {part.labLink && <Play className={styles.runs} size={10} fill="currentColor" aria-hidden="true" />}
    </button>
  )
}

const MARKS = { base: Layers2, counterpart: Equal, stopped: X, chosen: undefined, gone: undefined }

function Mark({ relation }: { relation: Relation | undefined }) {
  const Icon = relation && MARKS[relation]
  return Icon && <Icon className={styles.mark} size={13} strokeWidth={2.5} aria-hidden="true" />
}

/** Explains the styles of the component boxes. */
export function Legend() {
  return (
    <ul className={styles.legend} aria-label="Legend">
      {(['base', 'counterpart', 'stopped'] as const).map((relation) => (
        <li key={relation}>
          <i className={styles.box} data-relation={relation}>
            <Mark relation={relation} />
          </i>
          {RELATIONS[relation]}
        </li>
      ))}
      <li>
        <i className={styles.box} data-third />
        third-party component
      </li>
      <li>
        <Play size={10} fill="currentColor" aria-hidden="true" />
        can be run in a lab
      </li>
    </ul>
  )
}
