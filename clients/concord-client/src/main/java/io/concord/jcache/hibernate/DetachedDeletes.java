package io.concord.jcache.hibernate;

import org.hibernate.Hibernate;
import org.hibernate.event.spi.DeleteContext;
import org.hibernate.event.spi.DeleteEvent;
import org.hibernate.event.spi.DeleteEventListener;

/** Notes that a session deletes a detached entity. Hibernate then takes its attributes for those of the row, however old they are. */
final class DetachedDeletes implements DeleteEventListener {
    @Override
    public void onDelete(DeleteEvent event) {
        var session = event.getSession();
        var entity = event.getObject();
        if (TransactionContext.exists(session)
                && Hibernate.isInitialized(entity)
                && !session.getPersistenceContextInternal().isEntryFor(Hibernate.unproxy(entity))) {
            TransactionContext.of(session).hasDetached = true;
        }
    }

    @Override
    public void onDelete(DeleteEvent event, DeleteContext cascade) {
        onDelete(event);
    }
}
