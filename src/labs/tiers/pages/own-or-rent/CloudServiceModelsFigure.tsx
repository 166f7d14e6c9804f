import styles from './CloudServiceModelsFigure.module.css'
import {
  CLOUD_SERVICE_MODELS,
  formatProviderManagedLayers,
  formatUserManagedLayers,
  hasMultipleInstances,
  SERVICE_LAYER_LABELS,
} from './serviceModels.ts'

/** Draws five service models side by side, from fully self-managed to fully managed by the provider. */
export function CloudServiceModelsFigure() {
  return (
    <section className={styles.layers}>
      <div className={styles.key}>
        <h2>Who manages each layer?</h2>
        <p className={styles.layer} data-yours="true">
          <span>You</span>
        </p>
        <p className={styles.layer}>
          <span>The provider</span>
        </p>
      </div>
      {CLOUD_SERVICE_MODELS.map((service) => (
        <div key={service.name} className={styles.service}>
          <h3>
            {service.name} <small>{service.example}</small>
          </h3>
          <div
            className={styles.stack}
            role="img"
            aria-label={`You manage: ${formatUserManagedLayers(service)}. The provider manages: ${formatProviderManagedLayers(service)}.`}
          >
            {service.layers.map((layer, depth) => (
              <div key={layer} className={styles.layer} data-yours={depth < service.yours} data-layer={layer}>
                {Array.from({ length: hasMultipleInstances(layer) ? 3 : 1 }, (_, i) => (
                  <span key={i}>{SERVICE_LAYER_LABELS[layer]}</span>
                ))}
              </div>
            ))}
          </div>
        </div>
      ))}
    </section>
  )
}
