/**
 * Returns the number of steps that the page records automatically. A longer run pauses there until the user asks for
 * more.
 */
export function recordingStepLimit({ recordedSteps = 200_000 }: { readonly recordedSteps?: number }): number {
  return recordedSteps
}
