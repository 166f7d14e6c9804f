import {
  CLOUD_SERVICE_LAYER_LABELS,
  CLOUD_SERVICE_MODELS,
  type CloudServiceLayer,
  hasMultipleInstancesPerMachine,
} from '../../../../page-models/tiers/own-or-rent/serviceModels.ts'
import styles from './VirtualizationFigure.module.css'

const APP_NUMBERS = [1, 2, 3]

const drawLayer = (layer: CloudServiceLayer, key: string | number = layer) => (
  <div key={key} className={styles.layer} data-layer={layer}>
    {CLOUD_SERVICE_LAYER_LABELS[layer]}
  </div>
)

/** Draws one physical machine twice: with the traditional stack, and with the virtualized stack. */
export function VirtualizationFigure() {
  const selfManaged = CLOUD_SERVICE_MODELS.filter(({ layers, yours }) => yours === layers.length)
  return (
    <div className={styles.stacks}>
      {selfManaged.map(({ name, layers }) => (
        <section key={name} className={styles.stack}>
          <h2>{name} stack</h2>
          <div className={styles.instances}>
            {APP_NUMBERS.map((number) =>
              layers.includes('hypervisor') ? (
                <div key={number} className={styles.virtualMachine}>
                  <small>virtual machine</small>
                  {layers.filter(hasMultipleInstancesPerMachine).map((layer) => drawLayer(layer))}
                </div>
              ) : (
                drawLayer('app', number)
              ),
            )}
          </div>
          {layers.filter((layer) => !hasMultipleInstancesPerMachine(layer)).map((layer) => drawLayer(layer))}
        </section>
      ))}
    </div>
  )
}
