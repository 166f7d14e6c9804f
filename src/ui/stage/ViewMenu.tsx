import { useSetViewToggle, useView } from '../../store/view.ts'
import { LabeledCheckbox } from '../controls/LabeledCheckbox.tsx'
import { FeatureSlot } from '../slots.tsx'
import styles from './ViewMenu.module.css'

/** A part of a figure that the user can show or hide. */
export interface FigureToggle<Name extends string = string> {
  readonly name: Name
  readonly label: string
  /** Whether the toggle is on by default. */
  readonly on: boolean
}

/** Every lab's View options end with this entry, which replaces the figure with tables. */
export const TABLE_VIEW_TOGGLE: FigureToggle = { name: 'table', label: 'Table view', on: false }

/** The checkboxes under the heading View in the More menu. They show or hide parts of a figure. */
export function ViewOptions({ toggles }: { toggles: readonly FigureToggle[] }) {
  const switches = useView((view) => view.toggles)
  const setToggle = useSetViewToggle()
  return (
    <fieldset className={styles.switches} aria-label="Show in the figure" data-view-menu>
      <h2>View</h2>
      {[...toggles, TABLE_VIEW_TOGGLE].map(({ name, label, on }) => (
        <LabeledCheckbox
          key={name}
          label={label}
          checked={switches[name] ?? on}
          onChange={(isOn) => setToggle(name, isOn)}
        />
      ))}
      <FeatureSlot name="ViewMenuItem" />
    </fieldset>
  )
}
