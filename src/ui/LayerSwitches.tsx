import { useView } from '../store/view.ts'
import { Button } from './Button.tsx'
import styles from './LayerSwitches.module.css'
import { Popup } from './Popup.tsx'

/** Something that a figure can show or leave out. */
export interface Layer {
  readonly name: string
  readonly label: string
  /** Whether it is shown as long as the user has not said otherwise. */
  readonly on: boolean
}

/** Switches of what a figure shows, beside it. */
export function LayerSwitches({ layers, inRow }: { layers: readonly Layer[]; inRow: boolean }) {
  return (
    <div className={`${styles.beside} ${inRow ? styles.inRow : ''}`}>
      <Switches layers={layers} />
    </div>
  )
}

/** The same switches behind a button, for a figure without room beside it. */
export function LayerMenu({ layers, inRow = false }: { layers: readonly Layer[]; inRow?: boolean }) {
  return (
    <Popup trigger={<Button className={`${styles.trigger} ${inRow ? styles.ofRow : ''}`}>Show</Button>}>
      <Switches layers={layers} />
    </Popup>
  )
}

function Switches({ layers }: { layers: readonly Layer[] }) {
  const switches = useView((view) => view.layers)
  const setLayer = useView((view) => view.setLayer)
  return (
    <fieldset className={styles.switches} aria-label="Show in the figure">
      {layers.map(({ name, label, on }) => (
        <label key={name}>
          <input
            type="checkbox"
            checked={switches[name] ?? on}
            onChange={(event) => setLayer(name, event.target.checked)}
          />
          {label}
        </label>
      ))}
    </fieldset>
  )
}
