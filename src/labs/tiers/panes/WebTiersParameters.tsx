import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { SeedStepper } from '../../../ui/controls/SeedStepper.tsx'
import { editWebTiersSettings } from '../edits.ts'
import { useWebTiersScenario } from '../typedRun.ts'
import { WebTiersSlidersExceptFanOut } from './TiersSliders.tsx'

/** All settings except the fan-out, whose slider comes first in the Settings menu. */
export function WebTiersParameters() {
  const config = useWebTiersScenario()?.config
  return (
    config && (
      <>
        <WebTiersSlidersExceptFanOut />
        <SecondarySettings>
          <LabeledSelect
            label="Initial caches"
            options={{ warm: 'Warm (filled)', cold: 'Cold (empty)' }}
            value={config.warm ? 'warm' : 'cold'}
            onChange={(start) => editWebTiersSettings('the initial caches', { warm: start === 'warm' })}
          />
          <LabeledSelect
            label="Updates"
            options={{ wait: 'Wait for all replicas', background: 'In the background' }}
            value={config.updates}
            onChange={(updates) => editWebTiersSettings('updates', { updates })}
          />
          <SeedStepper />
        </SecondarySettings>
      </>
    )
  )
}
