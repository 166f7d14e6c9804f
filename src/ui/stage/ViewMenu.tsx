import { ChevronDown } from 'lucide-react'
import { useView } from '../../store/view.ts'
import { Button } from '../controls/Button.tsx'
import { Popup } from '../menus/Popup.tsx'
import { FeatureSlot } from '../slots.tsx'
import styles from './ViewMenu.module.css'

/** A part of a figure that the user can show or hide. */
export interface FigureToggle<Name extends string = string> {
  readonly name: Name
  readonly label: string
  /** Whether the layer is visible by default. */
  readonly on: boolean
}

/** Every View menu ends with this entry, which replaces the figure with tables. */
export const TABLE_VIEW_TOGGLE: FigureToggle = { name: 'table', label: 'Table view', on: false }

/** The View menu in the corner of a figure. */
export function ViewMenu({ toggles }: { toggles: readonly FigureToggle[] }) {
  return <ViewMenuPopup toggles={toggles} className={styles.corner} />
}

/** The View menu among a lab's actions. It appears only on a phone, whose figure has no free corner. */
export function PhoneViewMenu({ toggles }: { toggles: readonly FigureToggle[] }) {
  return <ViewMenuPopup toggles={toggles} className={styles.amongActions} />
}

interface ViewMenuPopupProps {
  toggles: readonly FigureToggle[]
  className: string | undefined
}

function ViewMenuPopup({ toggles, className }: ViewMenuPopupProps) {
  return (
    <Popup
      trigger={
        <Button weight="quiet" className={className} data-view-menu>
          View
          <ChevronDown size={15} aria-hidden="true" />
        </Button>
      }
      align="end"
    >
      <ToggleCheckboxes toggles={toggles} />
    </Popup>
  )
}

function ToggleCheckboxes({ toggles }: { toggles: readonly FigureToggle[] }) {
  const switches = useView((view) => view.toggles)
  const setToggle = useView((view) => view.setToggle)
  return (
    <fieldset className={styles.switches} aria-label="Show in the figure">
      {[...toggles, TABLE_VIEW_TOGGLE].map(({ name, label, on }) => (
        <label key={name}>
          <input
            type="checkbox"
            checked={switches[name] ?? on}
            onChange={(event) => setToggle(name, event.target.checked)}
          />
          {label}
        </label>
      ))}
      <FeatureSlot name="ViewMenuItem" />
    </fieldset>
  )
}
