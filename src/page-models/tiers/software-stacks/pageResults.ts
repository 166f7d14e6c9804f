import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { idsOfItems } from '../../../engine/text/collections.ts'
import { componentDependsOn, componentsBrokenByRemoval, equivalentComponents } from './dependencies.ts'
import { BIG_DATA_COMPONENTS } from './stackComponents.ts'
import { softwareStacksUrlCodec } from './urlState.ts'

/** Computes this page's results, which are used to verify a lecture's headlines about the page. */
export async function computeSoftwareStacksPageResults(urlState: string): Promise<RunResultSnapshot> {
  const { part, without } = softwareStacksUrlCodec.read(urlState)
  return {
    base: idsOfItems(BIG_DATA_COMPONENTS.filter((component) => componentDependsOn(part, component))),
    counterparts: idsOfItems(equivalentComponents(part)),
    stopped: idsOfItems(componentsBrokenByRemoval(without)),
  }
}
