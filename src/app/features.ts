import { challengeFeature } from '../features/challenge/challengeFeature.ts'
import { logicalTimeFeature } from '../features/logical-time/logicalTimeFeature.tsx'
import { modelCheckFeature } from '../features/model-check/modelCheckFeature.tsx'
import { predictionQuizFeature } from '../features/predict/predictFeature.tsx'
import { whatIfFeature } from '../features/what-if/whatIfFeature.tsx'
import { whyPanelFeature } from '../features/why/whyFeature.tsx'
import type { RunPageFeature } from '../ui/slots.tsx'

/** The features of the run page. This list is loaded with that page, so it is not part of the initial bundle. */
export const RUN_PAGE_FEATURES: readonly RunPageFeature[] = [
  predictionQuizFeature,
  whyPanelFeature,
  modelCheckFeature,
  whatIfFeature,
  logicalTimeFeature,
  challengeFeature,
]
