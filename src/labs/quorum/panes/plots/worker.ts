import { serveWorkerTask } from '../../../../store/worker/serveWorkerTask.ts'
import { type StalenessSimulationInput, simulateLatencyAndFreshness, TRIALS_PER_CURVE } from './curves.ts'

/** Simulates the curves for one pair of charts. */
export const stalenessSimulationWorkerTask = (request: StalenessSimulationInput) =>
  simulateLatencyAndFreshness(request, TRIALS_PER_CURVE)

serveWorkerTask(stalenessSimulationWorkerTask)
