package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

class UpdateExtentTest {
  private static final Name HOST = name("host");

  private final Update update = new Update(Samples.ZONE);
  private final Message zone = new Message();

  private static Name name(String relative) {
    return Name.fromConstantString(relative + "." + Samples.ZONE);
  }

  @Test
  void a_deletion_counts_with_all_that_it_deletes() {
    has(3, HOST, 60);
    has(new TXTRecord(HOST, DClass.IN, 60, "text"));
    has(5, name("another"), 60);

    update.delete(HOST, Type.A);
    assertThat(records()).isEqualTo(3);
    update.delete(HOST, Type.A);
    assertThat(records()).isEqualTo(3);
    update.delete(name("another"));
    assertThat(records()).isEqualTo(8);
  }

  /** named asks the policy about each record, each time. */
  @Test
  void one_of_ptr_records_or_of_a_name_counts_however_often_it_is_said() {
    has(3, HOST, 60);
    has(new PTRRecord(HOST, DClass.IN, 60, name("target")));

    update.delete(HOST, Type.PTR);
    update.delete(HOST, Type.PTR);
    assertThat(records()).isEqualTo(2);
    update.delete(HOST);
    update.delete(HOST);
    assertThat(records()).isEqualTo(2 + 2 * 4);
  }

  @Test
  void a_record_that_is_deleted_by_its_data_or_joins_others_counts_once() {
    has(3, HOST, 60);

    update.delete(address(HOST, 60, 0));
    update.add(address(HOST, 60, 7));
    update.add(address(HOST, 60, 8));

    assertThat(records()).isEqualTo(3);
  }

  @Test
  void a_long_ds_record_counts_as_such_when_its_delegation_ends() {
    has(new NSRecord(HOST, DClass.IN, 60, name("ns")));
    has(new DSRecord(HOST, DClass.IN, 60, 1, 8, 200, new byte[60 * 1024]));

    update.delete(HOST, Type.NS);

    assertThat(records()).isEqualTo(2 + 60 * 60);
  }

  @Test
  void the_ds_records_of_a_name_go_with_its_name_server() {
    NSRecord server = new NSRecord(HOST, DClass.IN, 60, name("ns"));
    has(server);
    for (int tag = 0; tag < 3; tag++) {
      has(new DSRecord(HOST, DClass.IN, 60, tag, 13, 2, new byte[32]));
    }

    update.delete(server);

    assertThat(records()).isEqualTo(4);
  }

  /** It may not be the last one, and they stay until the end. */
  @Test
  void but_they_are_still_there_for_what_comes_after_it() {
    for (int tag = 0; tag < 3; tag++) {
      has(new DSRecord(HOST, DClass.IN, 60, tag, 13, 2, new byte[32]));
    }

    update.delete(new NSRecord(HOST, DClass.IN, 60, name("ns")));
    update.add(new DSRecord(HOST, DClass.IN, 61, 7, 13, 2, new byte[32]));

    assertThat(records()).isEqualTo(1 + 1 + 2 * 3 + 4);
  }

  @Test
  void nor_are_the_name_servers_of_the_apex_gone_when_they_are_deleted() {
    for (int i = 0; i < 3; i++) {
      has(new NSRecord(Samples.ZONE, DClass.IN, 60, name("ns" + i)));
    }

    update.delete(Samples.ZONE);
    update.add(new NSRecord(Samples.ZONE, DClass.IN, 61, name("ns")));

    assertThat(records()).isEqualTo(3 + 1 + 2 * 3);
  }

  /** All others are taken out, and put in again. */
  @Test
  void a_record_with_another_ttl_counts_with_all_its_rrset_each_time() {
    has(3, HOST, 60);

    update.add(address(HOST, 61, 7));
    update.add(address(HOST, 62, 8));

    assertThat(records()).isEqualTo(1 + 2 * 3 + 1 + 2 * 4);
  }

  @Test
  void so_does_one_whose_owner_has_other_letters() {
    has(3, HOST, 60);

    update.add(address(name("Host"), 60, 7));

    assertThat(records()).isEqualTo(1 + 2 * 3);
  }

  @Test
  void a_long_record_counts_as_the_square_of_its_kibibytes_more() {
    has(new TXTRecord(HOST, DClass.IN, 60, Collections.nCopies(40, "x".repeat(255))));

    update.add(new TXTRecord(HOST, DClass.IN, 60, "beside it"));
    assertThat(records()).isOne();
    update.add(new TXTRecord(HOST, DClass.IN, 61, "with another TTL"));
    assertThat(records()).isEqualTo(2 + 2 * 102);
    update.delete(HOST);
    assertThat(records()).isEqualTo(2 + 2 * 102 + 103);
  }

  @Test
  void a_deep_name_counts_more_if_it_may_be_left_without_records() {
    Record deep = address(name("*." + "x.".repeat(99) + "y"), 60, 1);
    update.add(deep);
    assertThat(records()).isOne();

    update.delete(deep);

    assertThat(records()).isEqualTo(1 + 2 * 13 * 13);
  }

  @Test
  void without_the_zone_each_rrset_is_as_large_as_named_lets_it_be() {
    update.delete(HOST, Type.A);
    assertThat(UpdateExtent.most(update.toWire())).isEqualTo(100);
    update.add(address(HOST, 60, 7));
    assertThat(UpdateExtent.most(update.toWire())).isEqualTo(101);
    update.delete(name("another"));
    assertThat(UpdateExtent.most(update.toWire())).isEqualTo(10_101);
  }

  private int records() {
    UpdateExtent extent = UpdateExtent.of(update.toWire());
    extent.take(zone.toWire());
    return extent.records();
  }

  private void has(int addresses, Name owner, long ttl) {
    for (int i = 0; i < addresses; i++) {
      has(address(owner, ttl, i));
    }
  }

  private void has(Record record) {
    zone.addRecord(record, Section.ANSWER);
  }

  private static Record address(Name owner, long ttl, int last) {
    try {
      byte[] address = {(byte) 192, 0, 2, (byte) last};
      return new ARecord(owner, DClass.IN, ttl, InetAddress.getByAddress(address));
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
