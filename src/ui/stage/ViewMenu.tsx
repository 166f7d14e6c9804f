import { ChevronDown } from 'lucide-react'
import { useView } from '../../store/view.ts'
import { Button } from '../controls/Button.tsx'
import { LabeledCheckbox } from '../controls/LabeledCheckbox.tsx'
import { Popup } from '../menus/Popup.tsx'
import { FeatureSlot } from '../slots.tsx'
import styles from './ViewMenu.module.css'

/** A part of a figure that the user can show or hide. */
export interface FigureToggle<Name extends string = string> {
  readonly name: Name
  readonly label: string
  /** Whether the toggle is on by default. */
  readonly on: boolean
}

/** Every View menu ends with this entry, which replaces the figure with tables. */
export const TABLE_VIEW_TOGGLE: FigureToggle = { name: 'table', label: 'Table view', on: false }

interface ViewMenuProps {
  toggles: readonly FigureToggle[]
  className?: string
}

/** The View menu among a lab's action buttons. It appears only on a phone, whose figure has no free corner. */
export function PhoneViewMenu({ toggles }: ViewMenuProps) {
  return <ViewMenu toggles={toggles} className={styles.amongActions} />
}

/** The menu that shows or hides parts of a figure. By default, its button is in the figure's corner. */
export function ViewMenu({ toggles, className = styles.corner }: ViewMenuProps) {
  return (
    <Popup
      trigger={
        <Button weight="quiet" className={className} data-view-menu>
          View
          <ChevronDown size={15} />
        </Button>
      }
      align="end"
    >
      <ToggleCheckboxes toggles={toggles} />
    </Popup>
  )
}

function ToggleCheckboxes({ toggles }: ViewMenuProps) {
  const switches = useView((view) => view.toggles)
  const setToggle = useView((view) => view.setToggle)
  return (
    <fieldset className={styles.switches} aria-label="Show in the figure">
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
