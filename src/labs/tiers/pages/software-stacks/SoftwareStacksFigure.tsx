import { Equal, Layers2, Play, X } from 'lucide-react'
import { typedObjectKeys } from '../../../../engine/text/collections.ts'
import {
  getRelationToSelectedComponent,
  type RelationToSelectedComponent,
  type SelectedAndRemovedComponents,
} from '../../../../page-models/tiers/software-stacks/dependencies.ts'
import {
  BIG_DATA_COMPONENTS,
  BIG_DATA_LAYERS,
  BIG_DATA_STACK_NAMES,
  type BigDataComponent,
} from '../../../../page-models/tiers/software-stacks/stackComponents.ts'
import { findSoftwareComponentGridArea } from './componentGrid.ts'
import styles from './SoftwareStacks.module.css'
import { COMPONENT_RELATION_LABELS } from './text.ts'

interface SoftwareStacksFigureProps {
  selection: SelectedAndRemovedComponents
  onChoose(part: BigDataComponent): void
}

/** Draws the stacks side by side, with matching layers at the same height. */
export function SoftwareStacksFigure({ selection, onChoose }: SoftwareStacksFigureProps) {
  return (
    <div className={styles.stacks} data-flows>
      {typedObjectKeys(BIG_DATA_STACK_NAMES).map((stack) => (
        <section key={stack} className={styles.stack} aria-label={BIG_DATA_STACK_NAMES[stack]} data-stack={stack}>
          <h2>
            {BIG_DATA_STACK_NAMES[stack]} {stack === 'bdas' && <small>Berkeley Data Analytics Stack</small>}
          </h2>
          {BIG_DATA_LAYERS.map((layer) => (
            <div key={layer} className={styles.layer} role="group" aria-label={layer}>
              {BIG_DATA_COMPONENTS.filter((part) => part.stack === stack && part.layer === layer).map((part) => (
                <ComponentBox key={part.id} part={part} selection={selection} onChoose={() => onChoose(part)} />
              ))}
            </div>
          ))}
        </section>
      ))}
    </div>
  )
}

interface ComponentBoxProps {
  part: BigDataComponent
  selection: SelectedAndRemovedComponents
  onChoose(): void
}

function ComponentBox({ part, selection, onChoose }: ComponentBoxProps) {
  const { row, column, high, wide, columns } = findSoftwareComponentGridArea(part)
  const relation = getRelationToSelectedComponent(part, selection)
  const labelParts = [part.name, part.isThirdParty && 'third party', relation && COMPONENT_RELATION_LABELS[relation]]
  return (
    <button
      type="button"
      className={styles.box}
      style={{ gridArea: `${row + 1} / ${column + 1} / span ${high} / span ${wide}` }}
      aria-label={labelParts.filter(Boolean).join(', ')}
      aria-pressed={part === selection.part}
      data-relation={relation}
      data-third={part.isThirdParty}
      data-slim={high > 1 && columns > 5 && part.layer === 'processing'}
      onClick={onChoose}
    >
      <RelationIcon relation={relation} />
      <span>{part.name}</span>
      {part.labLink && <Play className={styles.runs} data-aside size={10} fill="currentColor" />}
    </button>
  )
}

const RELATION_ICONS = { base: Layers2, counterpart: Equal, stopped: X, chosen: undefined, gone: undefined }

function RelationIcon({ relation }: { relation: RelationToSelectedComponent | undefined }) {
  const Icon = relation && RELATION_ICONS[relation]
  return Icon && <Icon className={styles.mark} size={13} strokeWidth={2.5} aria-hidden="true" />
}

/** Explains the styles of the component boxes. */
export function SoftwareStacksLegend() {
  return (
    <ul className={styles.legend} aria-label="Legend">
      {(['base', 'counterpart', 'stopped'] as const).map((relation) => (
        <li key={relation}>
          <i className={styles.box} data-relation={relation}>
            <RelationIcon relation={relation} />
          </i>
          {COMPONENT_RELATION_LABELS[relation]}
        </li>
      ))}
      <li>
        <i className={styles.box} data-third />
        third-party component
      </li>
      <li data-aside>
        <Play size={10} fill="currentColor" />
        has a lesson
      </li>
    </ul>
  )
}
