/** The first release stored no `isNewcomer`. A user with stored preferences has visited before. */
export const upgradePreferences = (stored: object): Record<string, unknown> => ({ isNewcomer: false, ...stored })
