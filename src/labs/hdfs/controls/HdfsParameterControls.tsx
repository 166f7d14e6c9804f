import type { ReactElement } from 'react'
import type { MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { LoadingBoundary } from '../../../ui/LoadingBoundary.tsx'
import { lazyComponent } from '../../../ui/lazyComponent.ts'

// A lesson must not wait for the parsers of the form.
const HdfsSystemSettings = lazyComponent(async () => (await import('./HdfsSystemSettings.tsx')).HdfsSystemSettings)

/** The settings of a scenario without a job. */
export function HdfsParameterControls({ scenario }: { scenario: MapReduceScenario }): ReactElement {
  return (
    <LoadingBoundary>
      <HdfsSystemSettings scenario={scenario} />
    </LoadingBoundary>
  )
}
