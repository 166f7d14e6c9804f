import type { ExperimentCallbacks } from '../experiments/experiment.ts'

/**
 * The callbacks for a computation that shows no progress and cannot be canceled. It still pauses regularly, because it
 * runs on the main thread and would otherwise block the page.
 */
export const NO_OP_EXPERIMENT_CALLBACKS: ExperimentCallbacks = { progress() {}, cancelled: () => false }
