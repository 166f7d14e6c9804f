import styles from './Layers.module.css'
import { isSeveral, LAYER_LABELS, providedText, SERVICES, yoursText } from './services.ts'

/** Draws five service models side by side, from fully self-managed to fully managed by the provider. */
export function Layers() {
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
      {SERVICES.map((service) => (
        <div key={service.name} className={styles.service}>
          <h3>
            {service.name} <small>{service.example}</small>
          </h3>
          <div
            className={styles.stack}
            role="img"
            aria-label={`You manage: ${yoursText(service)}. The provider manages: ${providedText(service)}.`}
          >
            {service.layers.map((layer, depth) => (
              <div key={layer} className={styles.layer} data-yours={depth < service.yours} data-layer={layer}>
                {Array.from({ length: isSeveral(layer) ? 3 : 1 }, (_, i) => (
                  <span key={i}>{LAYER_LABELS[layer]}</span>
                ))}
              </div>
            ))}
          </div>
        </div>
      ))}
    </section>
  )
}
