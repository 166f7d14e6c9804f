import { editScenario } from '../../store/editScenario.ts'
import { Choice } from '../../ui/Choice.tsx'
import { ParameterBar } from '../../ui/ParameterBar.tsx'
import { SeedStepper } from '../../ui/SeedStepper.tsx'
import { withValues } from './edits.ts'
import { useCloud } from './useCloud.ts'

/** What has no slider in the rail. */
export function TiersParameters() {
  const config = useCloud()?.config
  return (
    config && (
      <ParameterBar
        label="Caches"
        title="Cache settings: initial contents and update policy"
        run={<SeedStepper />}
        protocol={
          <>
            <Choice
              label="Initial caches"
              options={{ warm: 'Warm (filled)', cold: 'Cold (empty)' }}
              value={config.warm ? 'warm' : 'cold'}
              onChange={(start) =>
                editScenario('the initial caches', (old) => withValues(old, { warm: start === 'warm' }))
              }
            />
            <Choice
              label="Updates"
              options={{ wait: 'Wait for all replicas', background: 'In the background' }}
              value={config.updates}
              onChange={(updates) => editScenario('updates', (old) => withValues(old, { updates }))}
            />
          </>
        }
      />
    )
  )
}
