import { OWN_VALUES_QUERY_UPGRADES } from '../../upgrade/stored/ownValuesQueries.ts'

/** Returns the URL state of a page with own values in today's notation. Links, lectures and hand-ins store such states. */
export function readOwnValuesQuery(page: string, text: string): string {
  const query = new URLSearchParams(text)
  OWN_VALUES_QUERY_UPGRADES[page]?.(query)
  return String(query)
}
