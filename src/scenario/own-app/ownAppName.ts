/** A scenario of this name opens under the home page's tab *Your own app*. */
export const OWN_APP = 'own-app';
